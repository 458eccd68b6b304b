short_why:
  why_pods_reach_kube: [2]
  why_pods_reach_no: [2]
brief:
  title: [Cannot reach the API server, 无法访问 API Server]
en:
  summary: An application in a pod cannot reach the API server.
  title: An application in a pod cannot reach the API server through its Service
  why_pods_reach_no: Pods reach the API server through Service `kubernetes`, which their node translates to a control-plane address. `no route to host` usually means a firewall on one of the nodes, such as firewalld, is rejecting the connection. Less often, a route is missing or the host is down.
  why_pods_reach_kube: Pods reach the API server through Service `kubernetes`, which kube-proxy (or its replacement) translates to a control-plane address; kubectl does not use this path. A timeout points to kube-proxy or the pod network on that node, a firewall dropping packets to port 6443, or a pod CIDR that overlaps the node network.
  fix: Check kube-proxy and the network agent on the pod's node, then the firewall between the nodes.
  shows_kube_proxy: are kube-proxy and the network agent running on that node?
  shows_address_port: the address and port that the node must be able to reach
zh:
  summary: Pod 中的程序无法访问 API Server。
  title: Pod 中的程序无法通过 Service 访问 API Server
  why_pods_reach_no: Pod 通过 Service `kubernetes` 访问 API Server，其地址由所在节点转换为控制平面节点的地址。`no route to host` 通常是某个节点上的防火墙（如 firewalld）拒绝了连接。少数情况下是没有路由，或主机已停机。
  why_pods_reach_kube: Pod 通过 Service `kubernetes` 访问 API Server，其地址由所在节点的 kube-proxy（或其替代者）转换为控制平面节点的地址；kubectl 不走这条路。若为超时：该节点的 kube-proxy 或 Pod 网络有故障，防火墙丢弃了到 6443 端口的包，或 Pod 网段与节点网段重叠。
  fix: 检查该 Pod 所在节点的 kube-proxy 与网络代理，再检查节点之间的防火墙。
  shows_kube_proxy: 该节点上的 kube-proxy 与网络代理是否在运行？
  shows_address_port: 节点必须能够访问的地址与端口
guesses: [why_pods_reach_no, why_pods_reach_kube]
