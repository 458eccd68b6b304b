# The possible causes of faults of names, connections and requests, the most common first.

- replaces: [host-unknown]
  causes:
    - cause:
        - '{host|the host name} is misspelled or out of date'
        - 所用的 {host|主机名} 拼写有误或已过时
      fix:
        - correct it in the configuration
        - 在配置中更正
    - unless: [not in_cluster, says=.svc]
      cause:
        - the Service is in another namespace
        - 该 Service 位于其他命名空间
      fix:
        - use `SERVICE.NAMESPACE.svc`
        - 使用 `SERVICE.NAMESPACE.svc`
    - only: [says=.svc]
      cause:
        - the Service is missing, or is headless and has no ready pod
        - 该 Service 不存在，或是没有就绪 Pod 的无头 Service
      fix:
        - create it or fix its pods
        - 创建它，或修复它的 Pod
      check: kubectl get endpointslices{all}
    - only: [not in_cluster]
      cause:
        - the name is private
        - 这是内网域名
      fix:
        - forward DNS queries to a server that has its zone
        - 把 DNS 查询转发给拥有该区域的服务器
    - unless: [dns_ready]
      cause:
        - no name resolves
        - 所有名称都无法解析
      fix:
        - check the DNS server
        - 检查 DNS 服务器
      check: kubectl get pods -n kube-system -l k8s-app=kube-dns

- replaces: [dns-no-answer, dns-lookup-timeout]
  causes:
    - &egress
      when: [egress_denied]
      cause:
        - the NetworkPolicy {denying_policy} allows this pod no egress
        - 名为 {denying_policy} 的 NetworkPolicy 禁止了该 Pod 的所有出站流量
      fix:
        - add egress rules for DNS and for this target to a NetworkPolicy that selects the pod
        - 在选中该 Pod 的 NetworkPolicy 中为 DNS 和该目标添加出站规则
    - when: [outside_pods]
      cause:
        - this host gets no answer from its DNS server
        - 本机没有得到 DNS 服务器的应答
      fix:
        - check the nameservers in its /etc/resolv.conf, and that port 53 is open to them
        - 检查本机 /etc/resolv.conf 中的域名服务器，以及到它们的 53 端口是否放行
    - only: [product=karpenter]
      cause:
        - the CoreDNS pods are waiting for a node from Karpenter
        - 集群的 CoreDNS 正在等待 Karpenter 提供节点
      fix:
        - 'install Karpenter with `dnsPolicy: Default`'
        - '安装 Karpenter 时设置 `dnsPolicy: Default`'
    - unless: [dns_ready]
      cause:
        - the CoreDNS pods are not ready
        - 集群的 CoreDNS Pod 未就绪
      fix:
        - fix them first
        - 先修复它们
    - unless: [not network_policy]
      cause:
        - a NetworkPolicy restricts egress
        - 有 NetworkPolicy 限制了出站流量
      fix:
        - allow port 53 over UDP and TCP
        - 放行 UDP 和 TCP 的 53 端口
      check: kubectl get networkpolicies{all}
    - cause:
        - lookups fail on some nodes only
        - 只有部分节点上的解析失败
      fix:
        - check the network plugin, kube-proxy and the firewall there
        - 检查这些节点上的网络插件、kube-proxy 和防火墙
      check: kubectl get pods -n kube-system -o wide
    - cause:
        - only {host|this name} fails
        - 只有 {host|这个名称} 解析失败
      fix:
        - check its spelling and the upstream DNS server
        - 检查拼写和上游 DNS 服务器

- replaces: [connection-refused, grpc-unavailable]
  causes:
    - when: [port=10257|10259]
      cause:
        - the port is that of kube-controller-manager (10257) or kube-scheduler (10259), which is down or listens only on localhost
        - 该端口属于 kube-controller-manager（10257）或 kube-scheduler（10259），而它没有运行或只监听 localhost
      fix:
        - check that its static pod is running, then its `--bind-address`
        - 先确认其静态 Pod 在运行，再检查 `--bind-address`
    - when: [port=10250|10248]
      cause:
        - the kubelet at {address|that address} is not running
        - 位于 {address|该地址} 的 kubelet 没有运行
      fix:
        - read the kubelet's journal on that node
        - 在该节点上查看 kubelet 的日志
    - cause:
        - the server at {address|that address} is not running or not ready
        - 位于 {address|该地址} 的服务器没有运行或未就绪
      fix:
        - read its log and fix it first
        - 先查看它的日志并修复
    - unless: [not in_cluster]
      cause:
        - the server is ready
        - 服务器已就绪
      fix:
        - compare the port with its Service and with the port that it listens on
        - 把所用端口与它的 Service 及实际监听端口核对一下
    - only: [not in_cluster]
      cause:
        - the server is running
        - 服务器在运行
      fix:
        - check the port, its listen address and its firewall
        - 检查端口、监听地址和防火墙

- replaces: [connection-timed-out]
  causes:
    - *egress
    - cause:
        - '{address|the address} is wrong or out of date'
        - 所用的 {address|地址} 有误或已过时
      fix:
        - correct it
        - 更正地址
    - unless: [not network_policy]
      cause:
        - a NetworkPolicy on either side drops the traffic
        - 任意一侧的 NetworkPolicy 丢弃了流量
      fix:
        - allow this port
        - 放行该端口
      check: kubectl get networkpolicies -A
    - unless: [not in_cluster]
      cause:
        - a firewall or security group drops it, also between nodes
        - 防火墙或安全组（包括节点之间的）丢弃了流量
      fix:
        - open the port and those of the pod network
        - 放行该端口以及 Pod 网络所需的端口
    - only: [not in_cluster]
      cause:
        - the nodes cannot reach addresses outside the cluster
        - 节点无法访问集群外的地址
      fix:
        - check their NAT gateway, proxy and firewall
        - 检查节点的 NAT 网关、代理和防火墙

- replaces: [no-route-to-host]
  causes:
    - when: [says=network is unreachable, 'address=[']
      cause:
        - the target is an IPv6 address, and there is no IPv6 route
        - 目标是 IPv6 地址，但没有 IPv6 路由
      fix:
        - use an IPv4 address, or add IPv6 connectivity
        - 改用 IPv4 地址，或开通 IPv6 连接
    - cause:
        - '{address|the address} is out of date or its host is down'
        - 所用的 {address|地址} 已过时，或其主机已停机
      fix:
        - correct the address or start the host
        - 更正地址，或启动该主机
    - unless: [not in_cluster]
      cause:
        - the target is a pod on another node
        - 目标是其他节点上的 Pod
      fix:
        - allow pod traffic through the node firewalls, and check the CNI plugin on both nodes
        - 在节点防火墙上放行 Pod 流量，并检查两个节点上的 CNI 插件
      check: kubectl get pods -A -o wide
    - only: [not in_cluster]
      cause:
        - the node has no route out of its network
        - 节点没有通往外部网络的路由
      fix:
        - check its default route and firewall
        - 检查默认路由和防火墙

- replaces: [pod_api_unreachable.fix, api-service-unreachable]
  causes:
    - *egress

- replaces: [apiserver_down.fix_check_node, apiserver_down.fix_check_control, apiserver_down.why_test_port, kube-server-refused]
  causes:
    - when: [distribution=minikube, port=8443]
      cause:
        - this is a minikube cluster that is stopped or has a new address
        - 这是一个已停止或地址已变化的 minikube 集群
      fix:
        - check `minikube status`, then run `minikube start`
        - 先查看 `minikube status`，再执行 `minikube start`
    - when: [says=.eks.amazonaws.com|.azmk8s.io]
      cause:
        - this machine cannot reach the endpoint of a managed cluster
        - 本机无法访问托管集群的端点
      fix:
        - check that the cluster is running and allows this machine's address, and use the VPN if the endpoint is private
        - 确认集群在运行且允许本机的地址访问；如果端点是私有的，使用 VPN
    - when: [says=kubernetes.docker.internal]
      cause:
        - the cluster of Docker Desktop is not running
        - 本机 Docker Desktop 的集群没有运行
      fix:
        - start Docker Desktop and enable Kubernetes in its settings
        - 启动 Docker Desktop，并在设置中启用 Kubernetes

- replaces: [aws-api-silent]
  causes:
    - only: [port=9000]
      cause:
        - the storage is self-hosted
        - 存储是自建的
      fix:
        - check that the storage server at {address|that address} is running and reachable from the pod
        - 确认位于 {address|该地址} 的存储服务器在运行，且 Pod 可以访问

- replaces: [svc_no_endpoints.fix]
  causes:
    - cause:
        - the Service's selector differs from the pod labels
        - 该 Service 的选择器与 Pod 标签不一致
      fix:
        - correct the selector
        - 更正选择器
    - cause:
        - the selected pods are not ready
        - 被选中的 Pod 未就绪
      fix:
        - fix them first
        - 先修复它们
      check: kubectl get pods{all} -o wide
    - cause:
        - the targetPort is a name
        - 所用的 targetPort 是名称
      fix:
        - compare it with the container's port names
        - 把它与容器的端口名称核对一下

- replaces: [path-not-found-page]
  causes:
    - when: [says=failed to list|failed to watch|/apis/]
      cause:
        - the API server does not serve the requested resource
        - 所请求的资源在 API 服务器上不存在
      fix:
        - check that its CRD is installed and serves the version that the client requests
        - 确认其 CRD 已安装，且提供客户端所请求的版本
      check: kubectl get crd
    - cause:
        - the request went through an ingress controller
        - 请求经过了 Ingress 控制器
      fix:
        - compare the host and path with its routes
        - 把主机名和路径与它的路由核对一下
    - cause:
        - the request reached the application
        - 请求已到达应用
      fix:
        - correct the path in the URL
        - 更正 URL 中的路径

- replaces: [download-refused]
  causes:
    - only: [says=401|403]
      cause:
        - the server rejects the credentials
        - 服务器拒绝了凭据
      fix:
        - check the credentials and their permissions
        - 检查凭据及其权限
    - only: [says= 404]
      cause:
        - the URL does not exist
        - 该 URL 不存在
      fix:
        - correct the path or version in the URL
        - 更正 URL 中的路径或版本
    - only: [says= 500| 502| 503| 504]
      cause:
        - the server fails
        - 服务器出错
      fix:
        - check the server's log at that time
        - 查看服务器在该时间的日志

- replaces: [grpc-message-too-big]
  causes:
    - only: [product=argocd]
      cause:
        - the limit is that of Argo CD
        - 这是 Argo CD 的上限
      fix:
        - raise ARGOCD_GRPC_MAX_SIZE_MB
        - 调高 ARGOCD_GRPC_MAX_SIZE_MB
    - only: [product=loki]
      cause:
        - the limit is that of Loki
        - 这是 Loki 的上限
      fix:
        - raise grpc_server_max_recv_msg_size, or send smaller batches
        - 调高 grpc_server_max_recv_msg_size，或减小批量
