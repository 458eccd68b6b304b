en:
  summary: A newer output shows that an earlier fault is over, or that its object is gone.
  object: '{kind} {name}'
  not_ready: not ready
  title_healthy: '{what} was {state}, and is healthy in the newer output'
  title_replaced: '{what} was {state}, and has only healthy pods in the newer list'
  title_gone: '{what} was {state}, and is gone from the newer list'
  title_quiet: '{what} logged errors, and its newer log has none'
  why: The newest output gives the current state of an object.
  why_gone: The object was deleted, and nothing has replaced it. That does not show a repair.
  fix: Run the same command again in a few minutes, to check that the repair holds.
  fix_gone: Check that the deletion was intended.
  note_newer: the newer output
  note_earlier: the earlier state
zh:
  summary: 较新的输出表明先前的故障已结束，或其对象已不存在。
  object: '{kind} {name}'
  not_ready: “未就绪”
  title_healthy: '{what} 之前为 {state}，在较新的输出中已正常'
  title_replaced: '{what} 之前为 {state}，在较新的列表中其 Pod 均已正常'
  title_gone: '{what} 之前为 {state}，已从较新的列表中消失'
  title_quiet: '{what} 之前有错误日志，较新的日志中已没有错误'
  why: 对象的当前状态以最新的输出为准。
  why_gone: 该对象已被删除，也没有其他对象接替。这并不说明故障已修复。
  fix: 过几分钟再执行同样的命令，确认故障没有复发。
  fix_gone: 确认是否有意删除了该对象。
  note_newer: 较新的输出
  note_earlier: 先前的状态
