# The possible causes of faults of Services and webhooks, the most common first.

- replaces: [coredns_not_ready.fix_check_pod_forwarding]
  causes:
    - confirmed_by: ['logged=plugin/loop: loop']
      cause:
        - the pod's log reports a forwarding loop
        - 该 Pod 的日志报告转发环路
      fix:
        - make CoreDNS forward to an upstream DNS server that is not a loopback address or CoreDNS itself
        - 让 CoreDNS 转发到上游 DNS 服务器，不要转发到回环地址或 CoreDNS 自身
      check: kubectl logs {pod} --previous --tail=50
    - confirmed_by: [logged=error during parsing]
      cause:
        - the log reports an error in the Corefile
        - 日志报告 Corefile 有误
      fix:
        - correct the Corefile in the CoreDNS ConfigMap
        - 更正 CoreDNS 的 ConfigMap 中的 Corefile
      check: kubectl logs {pod} --previous --tail=50
    - cause:
        - the log shows failed connections to the API server
        - 日志显示连接 API Server 失败
      fix:
        - check the pod network and the Service proxy on the CoreDNS pod's node
        - 检查 CoreDNS Pod 所在节点的 Pod 网络和 Service 代理
      check: kubectl logs {pod} --previous --tail=50

- replaces: [svc_lb_pending.why_minikube_run]
  causes:
    - unless: [not distribution=minikube]
      confirmed_by: [distribution=minikube]
      cause:
        - the cluster is minikube
        - 集群是 minikube
      fix:
        - run `minikube tunnel`
        - 执行 `minikube tunnel`
      check: kubectl get nodes -o wide
    - unless: [distribution=eks|gke|aks]
      cause:
        - the cluster is local or bare-metal and has no load balancer
        - 集群是本地或裸金属集群，且没有负载均衡器
      fix:
        - install MetalLB or kube-vip, or use the node port
        - 安装 MetalLB 或 kube-vip，或使用节点端口
      check: kubectl get pods -A
    - cause:
        - the cluster runs in a cloud
        - 集群运行在云上
      fix:
        - check the Service's events
        - 查看 Service 的事件
      check: kubectl describe {object}
