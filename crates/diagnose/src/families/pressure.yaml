en:
  note_kubelet_log: the kubelet's log
  note_reported_kubelet: reported by the kubelet
  note_evicted_node: evicted from that node
  node: 'Node {name} '
  node_kubelet_log: 'The node with this kubelet log '
zh:
  note_kubelet_log: kubelet 的日志
  note_reported_kubelet: kubelet 报告的状态
  note_evicted_node: 已从该节点驱逐
  node: '节点 {name} '
  node_kubelet_log: 该 kubelet 日志所属的节点
