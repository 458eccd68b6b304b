brief:
  title: [Allows no eviction, 不允许任何驱逐]
en:
  summary: A PodDisruptionBudget requires every declared replica.
  title: 'PodDisruptionBudget {name} allows no eviction: {key} is {value}, and the replica count of {workloads} is {total}'
  why: The pods run normally, but none can be evicted, so `kubectl drain` and node upgrades hang on their nodes.
  fix: 'Use `maxUnavailable: 1`, or run more replicas than a numeric `minAvailable` requires.'
  shows: the number of allowed disruptions
  note_budget: the budget
  note_replicas: the replicas
zh:
  summary: PodDisruptionBudget 要求声明的所有副本都可用。
  title: PodDisruptionBudget {name} 不允许驱逐：{key} 为 {value}，而 {workloads} 的副本数为 {total}
  why: Pod 可以正常运行，但一个都不能驱逐：`kubectl drain` 和节点升级会在它们所在的节点上一直等待。
  fix: '改用 `maxUnavailable: 1`，或让副本数大于 `minAvailable` 指定的数字。'
  shows: 允许的干扰数
  note_budget: 预算
  note_replicas: 副本数
