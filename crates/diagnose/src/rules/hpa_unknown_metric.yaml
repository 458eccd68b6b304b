brief:
  title: [Cannot read metrics, 无法读取指标]
  title_hpa_nothing: [Target not found, 找不到目标]
  title_hpa_cannot_target: [Wrong target kind, 目标类型不对]
  title_hpa_not: [Not scaling, 未进行扩缩]
en:
  summary: An HPA cannot read its metric.
  fix_create_hpa: Create the HPA in {namespace}, where the {kind} is, and delete this one. An HPA can scale only objects in its own namespace.
  fix_correct_scaletargetref: Correct `scaleTargetRef`, or delete the HPA if its target is no longer needed.
  title_hpa_nothing: 'HPA {name} has nothing to scale: {kind} {target} does not exist in its namespace'
  why_list_shows: The list shows no {kind} of that name in the HPA's namespace.
  shows_message_abletoscale: the message in the AbleToScale condition
  note_scale_target: the scale target
  note_target_not: the target is not in this list
  title_hpa_cannot_target: 'HPA {name} cannot read its target: the kind is written {written} instead of {kind}'
  fix_set_scaletargetref: Set `scaleTargetRef.kind` to {kind}.
  title_hpa_not: 'HPA {name} is not scaling: its target cannot be found, or was scaled to zero'
  fix_check_kind: Check the kind, name and apiVersion in `scaleTargetRef`. If the target has no replicas, scale it to one to start the HPA.
  why_replicas_stays: REPLICAS stays 0 if the HPA cannot read its target. An HPA also stops working while its target has no replicas.
  note_no_replicas: no replicas and no metric
  note_metric_unknown: the metric is unknown
  title_hpa_cannot_metric: HPA {name} cannot read its metric
  title_hpas_including: '{n} HPAs, including {name}, cannot read their metrics'
  why_no_metrics: With no metrics, an HPA keeps the current replica count. If only some metrics are missing, it can scale up but not down.
  fix_fix_error: Fix the error reported in the ScalingActive condition.
  shows_message_scalingactive: the message in the ScalingActive condition
  shows_metrics_k8s: whether the `metrics.k8s.io` APIs are available
zh:
  summary: HPA 读不到指标。
  fix_create_hpa: HPA 只能扩缩同一命名空间中的对象，而该 {kind} 在 {namespace} 中：请在那里创建 HPA，并删除这一个。
  fix_correct_scaletargetref: 更正 `scaleTargetRef`；如果目标已不再需要，就删除这个 HPA。
  title_hpa_nothing: HPA {name} 没有可扩缩的对象：其命名空间中不存在 {kind} {target}
  why_list_shows: 列表显示，HPA 的命名空间中没有同名的 {kind}。
  shows_message_abletoscale: AbleToScale 的消息
  note_scale_target: 它的扩缩目标
  note_target_not: 列表中没有它
  title_hpa_cannot_target: HPA {name} 读不到其目标：类型写成了 {written}，应为 {kind}
  fix_set_scaletargetref: 把 `scaleTargetRef.kind` 改为 {kind}。
  title_hpa_not: HPA {name} 没有在扩缩：找不到其目标，或目标已被缩容到零
  fix_check_kind: 检查 `scaleTargetRef` 中的类型、名称和 apiVersion。如果目标没有副本，把它扩容到一个，HPA 才会开始工作。
  why_replicas_stays: HPA 读不到目标时，REPLICAS 会一直是 0。目标没有副本时，HPA 也会停止工作。
  note_no_replicas: 没有副本，也没有指标
  note_metric_unknown: 指标未知
  title_hpa_cannot_metric: HPA {name} 读不到指标
  title_hpas_including: '{n} 个 HPA 读不到指标：{name} 等'
  why_no_metrics: 一个指标都读不到时，HPA 会保持副本数不变。如果还能读到其他指标，则只能扩容，不能缩容。
  fix_fix_error: 修复 ScalingActive 状况报告的错误。
  shows_message_scalingactive: ScalingActive 的消息
  shows_metrics_k8s: 各 `metrics.k8s.io` API 是否可用？
guesses: [title_hpa_not]
