brief:
  title: [No node fits, 没有合适的节点]
  no_node: [No node fits, 没有合适的节点]
en:
  title: 'No node for {pods} pods of {workloads} workloads: {tail}'
  why: cordoned
  not_ready: not ready
  tainted: tainted
  without_matching_labels: without matching labels
  port_use: with the port in use
  full: full
  short_memory: short of memory
  short_cpu: short of cpu
  short: short of {resource}
  unable_use_volume: unable to use its volume
  excluded_topology_spread: excluded by topology spread
  excluded_pod_affinity: excluded by pod affinity
  excluded_anti_affinity: excluded by anti-affinity
  words: '{words}'
  all_why: '{all}, {why}'
  node: 1 node {why}
  nodes: '{n} nodes {why}'
  all_n_why: '{all}, {n} {why}'
  pods: '{n} pods of {workload}'
  no_node: 'No node for {who}: {tail}'
  note_waiting_node: waiting for a node
  note_scheduler_reason: the scheduler's reason
  shows: its requests, selectors, tolerations and latest event
zh:
  title: '{workloads} 个工作负载的 {pods} 个 Pod 没有可用的节点：{tail}'
  why: 已标记为不可调度
  not_ready: 未就绪
  tainted: 有污点
  without_matching_labels: 标签不匹配
  port_use: 端口被占用
  full: ' Pod 已满'
  short_memory: 内存不足
  short_cpu: ' CPU 不足'
  short: ' {resource} 不足'
  unable_use_volume: 无法使用它的卷
  excluded_topology_spread: 不满足分布约束
  excluded_pod_affinity: 没有它需要的 Pod
  excluded_anti_affinity: 有它要避开的 Pod
  words: ' {words}'
  all_why: '{all}，{why}'
  node: 1 个节点{why}
  nodes: '{n} 个节点{why}'
  all_n_why: '{all}，{n} 个{why}'
  pods: '{workload} 的 {n} 个 Pod'
  no_node: '{who} 没有可用的节点：{tail}'
  note_waiting_node: 等待分配节点
  note_scheduler_reason: 调度器报告的原因
  shows: 它的资源请求、选择算符、容忍度，以及最新事件
