en:
  node_kubelet: this is that node's kubelet
  log_shows_reason: its log shows the reason
  service_node: '{service} on {node}'
zh:
  node_kubelet: 这是该节点的 kubelet
  log_shows_reason: 它的日志说明了原因
  service_node: '{node} 上的 {service}'
