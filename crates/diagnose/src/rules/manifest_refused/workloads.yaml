brief:
  title: [Labels do not match, 标签不匹配]
  selector_requires: [Labels do not match, 标签不匹配]
  maxsurge: [Rollout cannot progress, 发布无法推进]
  minreplicas: [Minimum exceeds maximum, 最小副本数超过最大值]
en:
  title: its selector requires {wanted}, but its pod template has the labels {labels}
  selector_requires_but: its selector requires {wanted}, but its pod template has no labels
  why_workload_selector: A workload's selector must match the labels in its pod template.
  fix_make_spec: Make `spec.selector` match `spec.template.metadata.labels`. If the object already exists, change the labels, as the selector is immutable.
  maxsurge_maxunavailable_both: maxSurge and maxUnavailable are both 0
  why_rolling_update: A rolling update could neither add a new pod nor remove an old one.
  fix_set_maxsurge: Set `maxSurge` or `maxUnavailable` to at least 1.
  why_restartpolicy_defaults: '`restartPolicy` defaults to Always, but a Job only allows Never or OnFailure.'
  fix_add_restartpolicy: 'Add `restartPolicy: Never` or `restartPolicy: OnFailure` next to `containers`.'
  minreplicas_exceeds_maxreplicas: minReplicas {min} exceeds maxReplicas {max}
  why_maxreplicas_must: '`maxReplicas` must be at least `minReplicas`.'
  fix_lower_minreplicas: Lower `minReplicas` or raise `maxReplicas`.
zh:
  title: 它的选择器要求 {wanted}，但其 Pod 模板的标签是 {labels}
  selector_requires_but: 它的选择器要求 {wanted}，但其 Pod 模板没有标签
  why_workload_selector: 工作负载的选择器必须匹配其自身 Pod 模板的标签。
  fix_make_spec: 让 `spec.selector` 与 `spec.template.metadata.labels` 保持一致。如果对象已存在，请修改标签：选择器不可修改。
  maxsurge_maxunavailable_both: maxSurge 和 maxUnavailable 都是 0
  why_rolling_update: 滚动更新既不能新增 Pod，也不能删除旧 Pod。
  fix_set_maxsurge: 将 `maxSurge` 或 `maxUnavailable` 设为至少 1。
  why_restartpolicy_defaults: '`restartPolicy` 默认为 Always，但 Job 只允许 Never 或 OnFailure。'
  fix_add_restartpolicy: '在 `containers` 的同一层级添加 `restartPolicy: Never` 或 `restartPolicy: OnFailure`。'
  minreplicas_exceeds_maxreplicas: minReplicas {min} 大于 maxReplicas {max}
  why_maxreplicas_must: '`maxReplicas` 不能小于 `minReplicas`。'
  fix_lower_minreplicas: 调低 `minReplicas`，或调高 `maxReplicas`。
guesses: [why_rolling_update]
