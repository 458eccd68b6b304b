short_why:
  why_kubectl_drain: [2]
brief:
  title: [Allows no eviction, 不允许任何驱逐]
en:
  summary: A PodDisruptionBudget allows no eviction.
  note_no_disruption: no disruption is allowed
  note_drain_fails: the drain fails
  note_node_being: a node is being drained, or was left cordoned
  fix: 'Fix the unready pods, or set `unhealthyPodEvictionPolicy: AlwaysAllow` so that they can be evicted.'
  why_all_pods: 'If all the pods are ready, change the budget to `maxUnavailable: 1`, or add a replica if `minAvailable` is a number.'
  why_budget_healthy: The budget has {current} healthy ‹pod|pods› and requires {desired}. By default, none of its running pods can be evicted until enough are healthy.
  why_budget_requires: The budget requires {desired} healthy ‹pod|pods› out of {total}, so no pod can ever be evicted. `kubectl drain` and node upgrades will hang.
  why_kubectl_drain: '`kubectl drain` and node upgrades hang on these pods'' nodes until the budget allows an eviction. Either some pods are unhealthy, or the budget requires all replicas.'
  title: PodDisruptionBudget {name} allows no eviction, which blocks node drains
  shows_current_desired: the Current, Desired and Total counts, and the selector
  shows_nodes_cordoned: which nodes are cordoned
zh:
  summary: PodDisruptionBudget 不允许驱逐任何 Pod。
  note_no_disruption: 不允许任何干扰
  note_drain_fails: 排空节点失败
  note_node_being: 有节点正在排空，或仍标记为不可调度
  fix: '修复其中未就绪的 Pod，或设置 `unhealthyPodEvictionPolicy: AlwaysAllow`，使它们可以被驱逐。'
  why_all_pods: '如果 Pod 都已就绪，把预算改为 `maxUnavailable: 1`；若 `minAvailable` 是具体数字，也可以增加一个副本。'
  why_budget_healthy: 它有 {current} 个健康的 Pod，而要求至少 {desired} 个。在健康的 Pod 足够之前，默认不能驱逐它正在运行的 Pod。
  why_budget_requires: 它要求 {total} 个 Pod 中保持 {desired} 个健康，因此永远不能驱逐。`kubectl drain` 和节点升级会一直等待。
  why_kubectl_drain: 在它允许驱逐之前，`kubectl drain` 和节点升级会停在其 Pod 所在的节点上。可能现在有 Pod 不健康，也可能预算要求的数量等于副本数。
  title: PodDisruptionBudget {name} 不允许驱逐：其 Pod 所在的节点无法排空
  shows_current_desired: 当前、期望与总数，以及选择算符
  shows_nodes_cordoned: 哪些节点已标记为不可调度
guesses: [why_all_pods, why_kubectl_drain]
