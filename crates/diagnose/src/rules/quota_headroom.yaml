short_why:
  why_workload_pods: [2]
brief:
  title: [Quota exhausted, 配额已用尽]
  title_quota_nearly: [Quota nearly exhausted, 配额即将用尽]
en:
  summary: A ResourceQuota is nearly exhausted.
  quota_allows_no: the quota allows no more Services
  title_quota_exhausted: 'Quota {name} is exhausted: {list}'
  title_quota_nearly: 'Quota {name} is nearly exhausted: {list}'
  why_requests_exceed: Requests that exceed the quota are rejected. A rolling update also needs headroom because it creates new pods before removing old ones.
  fix_raise_quota: Raise the quota, or lower requests and replicas, before the next update.
  shows_usage_limit: usage and limit for each resource
  note_usage_limit: usage and limit
  title_no_service: '{name} has no Service, and quota {quota} allows no more ({usage})'
  why_workload_pods: The workload's pods declare a port, but no Service selects them. The API server rejects a Service that exceeds the quota, and the error appears only in the tool that applied it.
  fix_needs_service: If {name} needs a Service, raise the quota or delete an unused Service, then apply its manifest again.
  shows_services_count: which Services count against the quota
  note_workload_without: the workload without a Service
zh:
  summary: 配额即将用尽。
  quota_allows_no: 配额不允许再创建 Service
  title_quota_exhausted: 配额 {name} 已用尽：{list}
  title_quota_nearly: 配额 {name} 即将用尽：{list}
  why_requests_exceed: 超出配额的请求会被拒绝。滚动更新同样需要余量：它会先创建新 Pod，再移除旧的。
  fix_raise_quota: 在下次更新之前提高配额，或降低请求量与副本数。
  shows_usage_limit: 每种资源的已用量与上限
  note_usage_limit: 已用量与上限
  title_no_service: '{name} 没有 Service，而配额 {quota} 已不允许再创建（{usage}）'
  why_workload_pods: 它的 Pod 声明了端口，却没有 Service 选择它们。API Server 会拒绝超出配额的 Service，而该错误只会显示在执行部署的工具中。
  fix_needs_service: 如果 {name} 需要 Service，请提高配额或删除不用的 Service，然后重新应用它的清单。
  shows_services_count: 哪些 Service 占用了配额
  note_workload_without: 没有 Service 的工作负载
