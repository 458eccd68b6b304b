# The possible causes of faults of nodes and the control plane, the most common first.

- rule: etcd-member-missing
  causes:
    - id: manifest
      cause:
        - the etcd manifest was removed. If so, `ls` does not list it
        - etcd 的清单文件被移走：此时 `ls` 看不到它
    - id: disk
      cause:
        - the disk is full, so the kubelet cannot start the pod. If so, `df -h` shows 100%
        - 磁盘已满，kubelet 无法启动该 Pod：此时 `df -h` 显示 100%
    - id: removed
      cause:
        - the member was removed deliberately. If so, `etcdctl member list` does not include {node|it}
        - 该成员是被有意移除的：此时 `etcdctl member list` 中没有 {node|它}

- rule: node-all-notready-same-time
  causes:
    - cause:
        - the nodes cannot reach the API server because of a problem with its load balancer, virtual IP or certificate
        - 节点连不上 API 服务器：负载均衡器、虚拟 IP 或证书出了问题
    - cause:
        - the API server did not accept the kubelets' status updates because etcd has no leader or is overloaded
        - API 服务器没有接收 kubelet 的上报：etcd 没有领导者，或负载过高
      check: kubectl get --raw '/readyz?verbose'
    - cause:
        - 'shared infrastructure failed: power, a switch or a hypervisor'
        - 主机共用的设施出了故障：电源、交换机、虚拟化平台

- rule: node-unknown-lost-heartbeat
  causes:
    - cause:
        - 'the host is down or hung: it does not respond to ping or on the console'
        - 主机宕机或卡死：ping 不通，控制台也没有响应
    - cause:
        - 'the host is running but cannot reach the API server: ping works, and the kubelet''s log shows timeouts or refused connections'
        - 主机在运行但连不上 API 服务器：能 ping 通，kubelet 日志中有超时或拒绝连接
    - cause:
        - 'only the kubelet is down: containers keep running, and `systemctl status kubelet` confirms it'
        - 只有 kubelet 停了：容器仍在运行，`systemctl status kubelet` 可以看出

- rule: pods-fail-on-one-node
  causes:
    - cause:
        - the pods have another dependency in common, such as a volume or Service that only they use
        - 它们还有其他共同点，例如只有它们使用的卷或 Service

- rule: pods-hang-together
  causes:
    - cause:
        - the node is up, but its container runtime or network agent cannot stop the pods
        - 节点正常，但其容器运行时或网络代理无法停止这些 Pod
    - cause:
        - the pods were deleted together and are waiting for a finalizer
        - 它们被一起删除，正在等待 finalizer
      check: kubectl get pod {pod} -o yaml

- rule: pvc-same-class-many
  causes:
    - cause:
        - the class is waiting for a pod to use the claim (`WaitForFirstConsumer`), and none does yet
        - 该存储类要等待使用 PVC 的 Pod（`WaitForFirstConsumer`），而目前没有这样的 Pod
      check: kubectl get storageclass
