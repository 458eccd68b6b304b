en:
  summary: A field has a value that is known not to work.
  note_conflicting_setting: the conflicting setting
  shows: whether the cluster has the same setting
zh:
  summary: 某个字段的取值已知无法正常工作。
  note_conflicting_setting: 与之冲突的设置
  shows: 集群中的设置是否相同
