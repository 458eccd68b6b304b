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
      check: kubectl get svc -A
    - only: [says=.svc]
      unless: [target_ready]
      cause:
        - the Service is missing, or is headless and has no ready pod
        - 该 Service 不存在，或是没有就绪 Pod 的无头 Service
      fix:
        - create it or fix its pods
        - 创建它，或修复它的 Pod
      check: kubectl get pods,endpointslices{all} -o wide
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
      unless: [dns_ready]
      cause:
        - the CoreDNS pods are waiting for a node from Karpenter
        - 集群的 CoreDNS 正在等待 Karpenter 提供节点
      fix:
        - 'install Karpenter with `dnsPolicy: Default`'
        - '安装 Karpenter 时设置 `dnsPolicy: Default`'
      check: kubectl get pods -n kube-system -l k8s-app=kube-dns
    - unless: [dns_ready]
      cause:
        - the CoreDNS pods are not ready
        - 集群的 CoreDNS Pod 未就绪
      fix:
        - fix them first
        - 先修复它们
      check: kubectl get pods -n kube-system -l k8s-app=kube-dns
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
    - &metadata
      when: [address=169.254.169.254]
      cause:
        - the client looks for credentials at the cloud's metadata service, which is blocked or does not exist here
        - 客户端在向云平台的元数据服务获取凭据，而该服务被拦截或在此环境中不存在
      fix:
        - give the client its own credentials or a workload identity
        - 为客户端配置自己的凭据或工作负载身份
    - when: [port=10257|10259]
      cause:
        - the port is that of kube-controller-manager (10257) or kube-scheduler (10259), which is down or listens only on localhost
        - 该端口属于 kube-controller-manager（10257）或 kube-scheduler（10259），而它没有运行或只监听 localhost
      fix:
        - check that its static pod is running, then its `--bind-address`
        - 先确认其静态 Pod 在运行，再检查 `--bind-address`
    - when: [calls_kubelet]
      cause:
        - the kubelet at {address|that address} is not running
        - 位于 {address|该地址} 的 kubelet 没有运行
      fix:
        - read the kubelet's journal on that node
        - 在该节点上查看 kubelet 的日志
    - unless: [target_ready]
      confirmed_by: [not target_ready]
      cause:
        - the server is not running or not ready
        - 服务器没有运行或未就绪
      fix:
        - read the server's log and fix it first
        - 查看服务器的日志，先修复服务器
      check: kubectl get pods,svc,endpoints{all}
    - unless: [not in_cluster]
      cause:
        - the server is ready
        - 服务器已就绪
      fix:
        - compare the port that the client uses with the server's Service and with the port that it listens on
        - 把客户端所用端口与服务器的 Service 及实际监听端口核对一下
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
    - *metadata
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
    - *metadata
    - when: [says=network is unreachable, 'address=[']
      cause:
        - the target is an IPv6 address, and there is no IPv6 route
        - 目标是 IPv6 地址，但没有 IPv6 路由
      fix:
        - use an IPv4 address, or add IPv6 connectivity
        - 改用 IPv4 地址，或开通 IPv6 连接
    - unless: [target_ready]
      cause:
        - the address is out of date or its host is down
        - 所用的地址已过时，或其主机已停机
      fix:
        - correct the address or start the host
        - 更正地址，或启动该主机
      check: kubectl get pods -A -o wide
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
    - when: [port=9000, not says=amazonaws.com|api.aws|169.254.|fd00:ec2]
      cause:
        - the endpoint is a self-hosted or third-party server
        - 该端点是自建或第三方的服务器
      fix:
        - check that the storage server at {address|that endpoint} is running and reachable from the client; if it runs in the cluster, check its pods and Service
        - 确认位于 {address|该端点} 的存储服务器在运行，且客户端可以访问；如果它运行在集群中，检查其 Pod 和 Service
    - when: [says=minio|.svc|rook-ceph|seaweedfs, not says=amazonaws.com|api.aws|169.254.|fd00:ec2]
      cause:
        - the endpoint is a self-hosted or third-party server
        - 该端点是自建或第三方的服务器
      fix:
        - check that the storage server at {address|that endpoint} is running and reachable from the client; if it runs in the cluster, check its pods and Service
        - 确认位于 {address|该端点} 的存储服务器在运行，且客户端可以访问；如果它运行在集群中，检查其 Pod 和 Service
    - when: ['says=get "http|get \"http|put "http|put \"http|post "http|post \"http|head "http|head \"http', not says=amazonaws.com|api.aws|169.254.|fd00:ec2]
      cause:
        - the endpoint is a self-hosted or third-party server
        - 该端点是自建或第三方的服务器
      fix:
        - check that the storage server at {address|that endpoint} is running and reachable from the client; if it runs in the cluster, check its pods and Service
        - 确认位于 {address|该端点} 的存储服务器在运行，且客户端可以访问；如果它运行在集群中，检查其 Pod 和 Service
    - cause:
        - the endpoint belongs to AWS
        - 该端点属于 AWS
      fix:
        - check the routes, security groups and NAT gateway or VPC endpoint for the AWS service in the message, such as ec2 or sts
        - 针对消息中的 AWS 服务（如 ec2 或 sts）检查路由、安全组，以及 NAT 网关或 VPC 终端节点
    - unless: [says=amazonaws.com|api.aws|169.254.|fd00:ec2|operation error ec2|operation error sts]
      cause:
        - the storage is self-hosted
        - 存储是自建的
      fix:
        - check its pods and Service
        - 检查其 Pod 和 Service

- replaces: [svc_no_endpoints.fix]
  causes:
    - unless: [target_ready, not target_ready]
      cause:
        - the Service's selector differs from the pod labels
        - 该 Service 的选择器与 Pod 标签不一致
      fix:
        - correct the Service's selector
        - 更正 Service 的选择器
      check: kubectl get pods{all} --show-labels
    - unless: [target_ready]
      confirmed_by: [not target_ready]
      cause:
        - the selected pods are not ready
        - 被选中的 Pod 未就绪
      fix:
        - fix the Service's pods that are not ready
        - 修复该 Service 未就绪的 Pod
      check: kubectl get pods{all} -o wide
    - cause:
        - the targetPort is a name
        - 所用的 targetPort 是名称
      fix:
        - compare the Service's targetPort with the container's port names
        - 把 Service 的 targetPort 与容器的端口名称核对一下
      check: kubectl get services{all} -o yaml

- replaces: [path-not-found-page]
  causes:
    - when: [says=failed to list|failed to watch|/apis/]
      cause:
        - the API server does not serve the requested resource
        - 所请求的资源在 API Server 上不存在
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

- replaces: [dns-lookup-failed]
  causes:
    - cause:
        - only {host|this name} fails
        - 只有 {host|这个名称} 解析失败
      fix:
        - check its spelling and the upstream DNS server of its zone
        - 检查拼写及其区域的上游 DNS 服务器
    - cause:
        - no name resolves
        - 所有名称都无法解析
      fix:
        - check that the nameservers in `/etc/resolv.conf` are correct and reachable from the failing pod or host
        - 确认 `/etc/resolv.conf` 中的域名服务器正确，且出错的 Pod 或主机可以访问它们

- replaces: [dns-answers-failure]
  causes:
    - unless: [says=.svc]
      cause:
        - the upstream servers also fail when queried directly from a node
        - 从节点直接查询上游服务器也失败
      fix:
        - list working servers after `forward .` in the Corefile
        - 在 Corefile 的 `forward .` 之后列出可用的服务器
    - cause:
        - the name is that of a Service, or the upstream servers respond
        - 这是 Service 的名称，或上游服务器能正常应答
      fix:
        - check the CoreDNS logs for errors from the API server or the upstream servers
        - 在 CoreDNS 日志中查找与 API Server 或上游服务器有关的错误
      check: kubectl logs -n kube-system -l k8s-app=kube-dns --tail=50

- replaces: [reflector-unreachable]
  causes:
    - only: [says=conversion webhook]
      cause:
        - the API server cannot reach a conversion webhook
        - 转换 Webhook 无法从 API Server 访问
      fix:
        - check the pods and the Service of the conversion webhook in the message
        - 检查消息中转换 Webhook 的 Pod 和 Service
    - unless: [says=conversion webhook]
      cause:
        - other clients fail too
        - 其他客户端也失败
      fix:
        - check that kube-apiserver is running, and read its log
        - 确认 kube-apiserver 在运行，并查看它的日志
      check: kubectl get --raw='/readyz?verbose'
    - unless: [says=conversion webhook, outside_pods]
      cause:
        - only this pod is affected
        - 只有该 Pod 受影响
      fix:
        - check the pod network and kube-proxy on its node
        - 检查其节点上的 Pod 网络和 kube-proxy
    - only: [outside_pods]
      unless: [says=conversion webhook]
      cause:
        - only this host is affected
        - 只有本机受影响
      fix:
        - check the server address in its kubeconfig, and the network and firewall on the way
        - 检查其 kubeconfig 中的服务器地址，以及沿途的网络和防火墙

- replaces: [connection-reset]
  causes:
    - cause:
        - the peer restarted or logged an error at that time
        - 对端当时重启过或记录了错误
      fix:
        - fix the error in the peer's log
        - 修复对端日志中的错误
    - cause:
        - only idle connections are reset
        - 只有空闲连接被重置
      fix:
        - set the client's idle timeout below those of the server and any proxy
        - 把客户端的空闲超时设得比服务器和代理的更短
    - cause:
        - every connection is reset
        - 每个连接都被重置
      fix:
        - compare the TLS settings on both sides
        - 核对两端的 TLS 设置
  always:
    - Occasional resets need no action.
    - 偶尔出现的重置无需处理。

- replaces: [address-not-here]
  causes:
    - only: ['says=[::1]']
      cause:
        - IPv6 is disabled
        - 未启用 IPv6
      fix:
        - listen on 127.0.0.1 instead of [::1]
        - 改为监听 127.0.0.1，而不是 [::1]
    - unless: ['says=[::1]']
      cause:
        - '{address|the address} is out of date or belongs to another host or a Service'
        - 所用的 {address|地址} 已过时，或属于其他主机或 Service
      fix:
        - set the listen address to one of the machine's or pod's own addresses
        - 把监听地址设为本机或 Pod 自己的地址
    - unless: ['says=[::1]', outside_pods, sets=hostNetwork:true]
      cause:
        - the program runs in a pod and the address is the node's
        - 程序运行在 Pod 中，而该地址属于节点
      fix:
        - listen on the pod's IP address instead
        - 改为监听 Pod 的 IP 地址
      check: kubectl get pod {pod} -o wide
    - unless: ['says=[::1]']
      cause:
        - the interface comes up later
        - 网络接口稍后才启用
      fix:
        - start the program after the interface has its address
        - 等接口获得地址后再启动程序
  always:
    - 0.0.0.0 also works, but exposes the port on every interface.
    - 也可以用 0.0.0.0，但这会在所有接口上暴露该端口。

- replaces: [listen-address-foreign]
  causes:
    - cause:
        - the error occurs when the program starts listening
        - 错误发生在程序开始监听时
      fix:
        - 'listen on 0.0.0.0 (or :: for IPv6)'
        - 监听 0.0.0.0（IPv6 用 ::）
    - unless: [says=listen eaddrnotavail|bind() to]
      cause:
        - a client connects to localhost by mistake
        - 客户端误连了 localhost
      fix:
        - correct the target address
        - 更正目标地址
    - unless: [says=listen eaddrnotavail|bind() to]
      cause:
        - a client fails only under load
        - 客户端只在高负载时失败
      fix:
        - reuse connections instead of opening new ones
        - 复用连接，不要每次新建

- replaces: [service-no-ready-pod]
  causes:
    - unless: [target_ready, not target_ready]
      cause:
        - the selector of {service|the Service} matches no pods
        - 所访问的 {service|Service} 的选择器没有匹配任何 Pod
      fix:
        - correct the Service's selector or the pod labels
        - 更正 Service 的选择器或 Pod 标签
      check: kubectl get pods -A --show-labels
    - unless: [target_ready]
      confirmed_by: [not target_ready]
      cause:
        - the selected pods are not ready
        - 被选中的 Pod 未就绪
      fix:
        - fix the pods of {service|the Service} that are not ready
        - 修复 {service|该 Service} 未就绪的 Pod
      check: kubectl get pods,svc,endpoints -A
    - unless: [not target_ready]
      cause:
        - the pods are ready
        - 这些 Pod 已就绪
      fix:
        - request a port that {service|the Service} has; a proxy URL must include the port if it has a name
        - 改用 {service|该 Service} 实际提供的端口；端口有名称时，代理 URL 必须包含该端口
