brief:
  title_but_quota: [Exceeds the quota, 超出配额]
  title_quota_requires: [Quota requires resources, 配额要求设置资源]
en:
  needs: '{name} needs'
  replicas_need: The {n} replicas of {name} need
  workloads_including_need: '{n} workloads, including {name}, need'
  title_but_quota: '{who} {key}={total}, but quota {quota} allows {allowed}'
  why_api_server_any: The API server rejects any pod that would exceed the quota. The workload itself is still accepted; its missing pods only show up as FailedCreate events.
  fix_lower_resources: Lower the resources or replicas, or raise `{key}` in the quota. Leave room for the extra pods of a rolling update.
  shows_used_hard: Used and Hard for each resource
  note_pods_need: what the pods need
  note_quota: the quota
  title_quota_requires: Quota {quota} requires {keys}, which container {container} of {workload} does not set
  why_api_server_omit: The API server rejects pods that omit a request or limit tracked by a quota, unless a LimitRange supplies a default.
  fix_set_under: Set {keys} under `resources` in every container, or add a LimitRange with defaults.
  shows_namespace_defaults: whether the namespace has defaults
zh:
  needs: '{name} 需要'
  replicas_need: '{name} 的 {n} 个副本共需要'
  workloads_including_need: '{name} 等 {n} 个工作负载共需要'
  title_but_quota: '{who} {key}={total}，但配额 {quota} 只允许 {allowed}'
  why_api_server_any: API Server 会拒绝所有超出配额的 Pod。工作负载本身仍会被接受，缺少的 Pod 只体现在 FailedCreate 事件中。
  fix_lower_resources: 降低资源用量或副本数，或提高配额中的 `{key}`。请为滚动更新时多出的 Pod 留出余量。
  shows_used_hard: 每种资源的已用量与上限
  note_pods_need: Pod 的需求
  note_quota: 配额
  title_quota_requires: 配额 {quota} 要求设置 {keys}，但 {workload} 的容器 {container} 没有设置
  why_api_server_omit: 如果 Pod 缺少配额所统计的 requests 或 limits，且没有 LimitRange 提供默认值，API Server 会拒绝它。
  fix_set_under: 在每个容器的 `resources` 中设置 {keys}，或添加带默认值的 LimitRange。
  shows_namespace_defaults: 命名空间是否有默认值
