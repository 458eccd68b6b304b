en:
  note: 'on {node}: last reported as ready, but the node is not responding'
  ready: 'on {node}: ready'
  not_ready: 'on {node}: not ready'
  member_node_not: the member's node is not responding
  no_member_list: no member on {node} in this list
zh:
  note: '{node} 上：仍显示就绪，但该节点没有响应，这只是最后的已知状态'
  ready: '{node} 上：就绪'
  not_ready: '{node} 上：未就绪'
  member_node_not: 该成员所在节点没有响应
  no_member_list: 列表中 {node} 上没有成员
