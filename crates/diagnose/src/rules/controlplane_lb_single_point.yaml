brief:
  title: [Single point of failure, 单点故障]
en:
  summary: kubectl points at just one of several control-plane nodes.
  title: 'kubectl depends on a single node: {host} is {name}'
  why: There are {n} API servers, but this kubeconfig uses only the one on {name}. If that node fails, kubectl and every other client using this address lose API access, even though the cluster keeps running.
  fix: Put a load balancer or a virtual IP in front of the API servers, include it in their certificates and use it in every kubeconfig.
  shows: the address that this kubeconfig uses
  note_address_use: the address in use
  note_node_address: the node with that address
zh:
  summary: 有多个控制平面节点，但 kubectl 使用的是其中一个的地址。
  title: kubectl 依赖单个节点：{host} 就是 {name}
  why: 共有 {n} 个 API Server，但这份 kubeconfig 只使用 {name} 上的那个。该节点一旦失效，kubectl 和使用同一地址的所有客户端都无法访问 API，尽管集群仍在运行。
  fix: 在 API Server 前面放置负载均衡或虚拟 IP，把它加入 API Server 的证书，并在所有 kubeconfig 中使用它。
  shows: 这份 kubeconfig 使用的地址
  note_address_use: 正在使用的地址
  note_node_address: 拥有该地址的节点
