brief:
  title: [Quota exceeded, 超出配额]
en:
  summary: A ResourceQuota is exhausted, so new pods are rejected.
  why_one_more_job: One more Job would exceed the quota, so the API server rejects it. Finished Jobs count until they are deleted.
  why_api_server: The API server rejects any pod that would exceed the namespace's quota. The controller keeps retrying.
  why_one_more_pod: One more pod would exceed the quota ({sums}). The API server rejects the pod at creation, so it never shows up as Pending. The controller keeps retrying.
  jobs: Jobs
  fix_delete_finished: Delete finished Jobs, lower the CronJob's history limits, or raise the quota.
  shows_jobs_count: which Jobs count against the quota
  pods: pods
  fix_lower_requests: Lower requests or replicas in the namespace, delete unused workloads, or raise the quota.
  shows_pods_count: which pods count against the quota
  title: '{name} cannot create {objects}: quota {quota} is exceeded'
  shows_usage_limit: usage and limit for each resource
zh:
  summary: 配额已用尽，无法创建新的 Pod。
  why_one_more_job: 再创建一个 Job 就会超出配额，因此被 API Server 拒绝。已结束的 Job 在删除之前仍占用配额。
  why_api_server: API Server 会拒绝使命名空间超出配额的 Pod。控制器会不断重试。
  why_one_more_pod: 再创建一个 Pod 就会超出配额（{sums}）。API Server 在 Pod 创建之前就拒绝了，因此看不到 Pending 的 Pod。控制器会不断重试。
  jobs: Job
  fix_delete_finished: 删除已结束的 Job，调低 CronJob 的历史记录上限，或提高配额。
  shows_jobs_count: 哪些 Job 占用了配额
  pods: Pod
  fix_lower_requests: 降低该命名空间内的请求量或副本数，清理不需要的工作负载，或提高配额。
  shows_pods_count: 哪些 Pod 占用了配额
  title: '{name} 无法再创建 {objects}：配额 {quota} 已用尽'
  shows_usage_limit: 每种资源的已用量与上限
