brief:
  title: [Conflicting fields, 字段冲突]
  used_twice: ['Duplicate {name}', '{name} 重复']
en:
  title_both: '{name} has both {one} and {other}'
  title_both_set: '{one} and {other} are both set'
  why_mutually_exclusive: '`{one}` and `{other}` are mutually exclusive.'
  fix_remove_give: Remove `{one}` or `{other}`, or give each its own list item.
  fix_remove: Remove `{one}` or `{other}`.
  used_twice: '{name} {value} is used twice'
  why_must_unique: '`{name}` must be unique, so the second is a duplicate.'
  fix_change_remove: Change or remove one of the two entries.
zh:
  title_both: '{name} 同时设置了 {one} 和 {other}'
  title_both_set: 同时设置了 {one} 和 {other}
  why_mutually_exclusive: '`{one}` 和 `{other}` 互斥。'
  fix_remove_give: 删除 `{one}` 或 `{other}`，或将两者写成各自的列表项。
  fix_remove: 删除 `{one}` 或 `{other}`。
  used_twice: '{name} {value} 重复'
  why_must_unique: '`{name}` 必须唯一，不能重复。'
  fix_change_remove: 修改或删除其中一项。
