short_why:
  why_api_server_each: [3]
brief:
  title: [Cannot create pods, 无法创建 Pod]
en:
  summary: A workload's pods are rejected by Pod Security or a webhook, or for a missing service account.
  title_cannot_create: '{name} cannot create pods'
  why_api_server_pods: The API server rejects the pods, usually because of a quota, Pod Security, a webhook or a missing service account. The ReplicaSet's events give the reason.
  fix_fix_error: Change the pod template, or the policy or quota that the FailedCreate event names.
  note_condition: why no pod can be created
  shows: what is rejecting the pods, and why
  title_cannot_create_api: '{name} cannot create pods: the API server rejects them'
  why_api_server_each: 'The API server rejects each pod at creation, so there is no pod to describe. The controller keeps retrying. The event says: `{said}`.'
  fix_change_pod: Change the pod template as the message requires, or change the policy that rejects it.
zh:
  summary: 工作负载的 Pod 被拒绝创建：Pod 安全标准、ServiceAccount 或 Webhook。
  title_cannot_create: '{name} 无法再创建 Pod：创建请求失败'
  why_api_server_pods: API Server 拒绝了这些 Pod，通常是因为配额、Pod 安全标准、Webhook 或缺少 ServiceAccount。ReplicaSet 的事件中有具体原因。
  fix_fix_error: 修改 Pod 模板，或 FailedCreate 事件中提到的策略或配额。
  note_condition: 无法创建 Pod 的原因
  shows: 是谁拒绝了 Pod，为什么
  title_cannot_create_api: '{name} 无法再创建 Pod：API Server 拒绝了创建请求'
  why_api_server_each: API Server 在 Pod 创建之前就拒绝了，因此看不到 Pod。控制器会不断重试。事件原文：`{said}`。
  fix_change_pod: 按消息的要求修改 Pod 模板，或修改拒绝它的策略。
