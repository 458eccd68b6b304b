en:
  resolved: 'Resolved: {what}'
  over: 'No longer failing: {what}'
  requests_unchecked: 'Fixed; requests are not checked yet: {what}'
  unconfirmed: 'Not confirmed yet: {what}'
  gone: 'Gone, not repaired: {what}'
  why_gone: The object was deleted or scaled to zero, and nothing has replaced it.
  only_restarted: Only a restart has followed, which does not show a repair.
  fix_none: Run the same check again in a few minutes, to see that the repair holds.
  fix_check: Run the check, and add its output.
  fix_gone: Check that the removal was intended.
  impact: 'Impact at the time: {impact}'
  first_sign: The first sign is from {time}.
  lasted: It had lasted for at least {time}.
  confirmed: The output that confirms the repair is from {time} or later.
  note_newer: the newer output
  note_restart: the restart
  changed_since: 'A later command in the input may already have fixed this. Check its result before you make another change.'
zh:
  resolved: 已解决：{what}
  over: 该故障已结束：{what}
  requests_unchecked: 已修复，尚未复查请求：{what}
  unconfirmed: 尚未确认：{what}
  gone: 已消失，并非已修复：{what}
  why_gone: 该对象已被删除或缩容到零，也没有其他对象接替。
  only_restarted: 此后只执行了重启，这不能说明故障已修复。
  fix_none: 过几分钟再做一次同样的检查，确认故障没有复发。
  fix_check: 请执行检查命令，并添加其输出。
  fix_gone: 确认是否有意移除了该对象。
  impact: 当时的影响：{impact}
  first_sign: 最早的迹象出现在 {time}。
  lasted: 故障当时已持续至少 {time}。
  confirmed: 确认修复的输出不早于 {time}。
  note_newer: 较新的输出
  note_restart: 重启
  changed_since: '输入中后续的命令可能已经修复了此问题。请先确认其结果，再做其他更改。'
guesses: [changed_since]
