brief:
  title: [Rollout is paused, 发布已暂停]
en:
  summary: A Deployment is paused.
  note_paused: paused
  title_paused_latest: '{name} is paused: its latest version is not fully rolled out'
  why_pods_still: '{old} ‹pod is|pods are› still running an older version and will not be replaced until the Deployment is resumed.'
  note_pod_count: the pod count, and how many are up to date
  title_paused_changes: '{name} is paused: changes will not be rolled out'
  why_deployment_still: The Deployment can still be scaled, but a new image or setting will not reach its pods until it is resumed.
  fix: Find out who paused the Deployment; it may have been a progressive delivery tool. To resume, run `kubectl rollout resume deployment{of} {name}`.
  shows: who paused it, and when
zh:
  summary: Deployment 已暂停。
  note_paused: 它已暂停
  title_paused_latest: '{name} 已暂停：最新版本尚未全部发布'
  why_pods_still: 仍在运行旧版本的 Pod：{old} 个，恢复之前不会被替换。
  note_pod_count: Pod 总数与已更新的数量
  title_paused_changes: '{name} 已暂停：对 Pod 的修改不会生效'
  why_deployment_still: 它仍可扩缩容，但新的镜像或配置在恢复之前不会应用到任何 Pod。
  fix: 先确认是谁暂停的，也可能是渐进式交付工具。恢复：`kubectl rollout resume deployment{of} {name}`。
  shows: 是谁在何时暂停的
