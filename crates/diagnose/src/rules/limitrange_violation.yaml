brief:
  title: [Violates the LimitRange, 违反 LimitRange]
en:
  summary: A LimitRange rejects the pods of a workload.
  title: '{name} cannot create pods: they violate the namespace''s LimitRange'
  why: 'The API server rejects each pod: {bound}.'
  fix: Change the workload's requests and limits to fit, or change the LimitRange.
  shows: the namespace's minimums and maximums
zh:
  summary: LimitRange 拒绝了工作负载的 Pod。
  title: '{name} 无法创建 Pod：不符合命名空间的 LimitRange'
  why: API Server 拒绝每个 Pod：{bound}。
  fix: 调整工作负载的 requests 和 limits 使其符合要求，或修改 LimitRange。
  shows: 命名空间的上下限
