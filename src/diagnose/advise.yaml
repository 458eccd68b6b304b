en:
  all_nodes: All {n} nodes
  nodes_zone: '{n} nodes in zone {zone}'
  nodes_pool: '{n} nodes in pool {pool}'
  nodes: '{n} nodes'
  title_of_group: '{title}. {nodes} are affected'
  fix_root_cause: 'Fix the root cause: {cause}.'
zh:
  all_nodes: 全部 {n} 个节点
  nodes_zone: 可用区 {zone} 的 {n} 个节点
  nodes_pool: 节点池 {pool} 的 {n} 个节点
  nodes: '{n} 个节点'
  title_of_group: '{title}。{nodes}都有此故障'
  fix_root_cause: 先解决原因：{cause}。
