brief:
  title_no: ['No {key}', '缺少 {key}']
  title_set_but: [Conflicting fields, 字段冲突]
  set_but_not: [Conflicting fields, 字段冲突]
en:
  note_rejected_field: the rejected field
  note_missing_here: '`{key}` is missing here'
  title_no: '{owner} has no {key}'
  why_required_here: '`{key}` is required here and has no default.'
  fix_add: Add `{key}` to {owner}.
  title_set_but: '{name} is set, but {key} is {value}'
  set_but_not: '{name} is set, but {key} is not {needed}'
  why_only_allowed: '`{name}` is only allowed if `{key}` is {needed}.'
  fix_remove_set: Remove `{name}`, or set `{key}` to {needed}.
  note_conflicts: conflicts with this
zh:
  note_rejected_field: 此处被拒绝
  note_missing_here: 此处缺少 `{key}`
  title_no: '{owner} 缺少 {key}'
  why_required_here: '`{key}` 在此处是必填字段，且没有默认值。'
  fix_add: 为 {owner} 添加 `{key}`。
  title_set_but: 设置了 {name}，但 {key} 是 {value}
  set_but_not: 设置了 {name}，但 {key} 不是 {needed}
  why_only_allowed: 只有 `{key}` 为 {needed} 时才能设置 `{name}`。
  fix_remove_set: 删除 `{name}`，或将 `{key}` 设为 {needed}。
  note_conflicts: 与此处冲突
