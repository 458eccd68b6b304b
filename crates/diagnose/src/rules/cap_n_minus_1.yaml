brief:
  title: [No spare capacity, 没有备用容量]
en:
  summary: If one node fails, its pods will not fit on the others.
  title: 'If {name} fails, its pods will not fit elsewhere: {asked} {resource} requested, {rest} left'
  why: The {n} nodes that accept regular pods provide {have} {resource}, including {room} on {name}; pods request {asked}. If that node fails or is drained, some pods will stay Pending. These totals include DaemonSets, so actual demand may be slightly lower.
  fix: Add a node, or lower any requests that exceed actual usage.
  shows: actual usage
  note: the capacity of the largest node
zh:
  summary: 一个节点故障后，其余节点容不下它的 Pod。
  title: '{name} 故障后 Pod 放不下：请求 {asked} {resource}，只剩 {rest}'
  why: 接受普通 Pod 的 {n} 个节点合计提供 {have} {resource}，其中 {room} 在 {name} 上；Pod 共请求 {asked}。该节点故障或被排空时，会有 Pod 停在 Pending。DaemonSet 的 Pod 也计算在内，实际需求可能略少。
  fix: 增加节点，或降低超出实际用量的请求。
  shows: 实际用量
  note: 最大的节点可提供的量
