en:
  summary: A node has no kube-proxy.
  why: Without {name}, Service addresses do not work on that node, so its pods cannot reach cluster DNS or the API server.
zh:
  summary: 节点上没有 kube-proxy。
  why: 没有 {name}，该节点上的 Service 地址就不可用：其中的 Pod 既无法访问集群 DNS，也无法访问 API Server。
