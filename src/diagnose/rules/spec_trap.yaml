en:
  summary: A field has a value that is known not to work.
  note_value: the value
  note_conflicting_setting: the conflicting setting
  shows: its current settings and events
zh:
  summary: 某个字段的取值已知无法正常工作。
  note_value: 该取值
  note_conflicting_setting: 与之冲突的设置
  shows: 它当前的设置和事件
