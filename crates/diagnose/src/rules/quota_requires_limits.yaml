brief:
  title: [Quota requires resources, 配额要求设置资源]
en:
  summary: A quota requires requests or limits that the pods do not set.
  title: '{name} cannot create pods: quota {quota} requires {wanted}, which its containers do not set'
  why: A quota on requests or limits can only be enforced if every pod sets them, so the API server rejects pods that do not.
  fix: Set {wanted} for each container of the workload, or add a LimitRange with defaults to the namespace.
  shows_resources_quota: which resources the quota covers
  shows_limitrange_sets: whether a LimitRange sets defaults
zh:
  summary: 配额要求 Pod 设置请求或限制，而 Pod 没有设置。
  title: '{name} 无法创建 Pod：配额 {quota} 要求设置 {wanted}，而它的容器没有设置'
  why: 只有每个 Pod 都设置了请求或限制，才能核算这类配额，因此 API Server 会拒绝没有设置的 Pod。
  fix: 为工作负载的每个容器设置 {wanted}，或在命名空间里用 LimitRange 提供默认值。
  shows_resources_quota: 配额统计哪些资源
  shows_limitrange_sets: 是否有 LimitRange 设置了默认值
