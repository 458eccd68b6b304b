short_why:
  why: [2]
brief:
  title: [Tasks do not finish, 任务无法完成]
en:
  summary: A ready pod keeps starting tasks, and no longer finishes any.
  title: '{name} keeps starting tasks, but no longer finishes any'
  why: Earlier in the log, each start was followed by an end. The tasks may be waiting for a lock, or for a call without a timeout.
  fix: Check the backends that the tasks of {name} call, and the length of its queue.
  note_start: the last task that started
  note_end: the last task that finished
zh:
  summary: 已就绪的 Pod 不断开始任务，却不再完成任何任务。
  title: '{name} 不断开始任务，却不再完成任何任务'
  why: 在此前的日志中，每个任务开始后都会结束。这些任务可能在等待锁，或在等待没有设置超时的调用。
  fix: 检查 {name} 的任务所调用的后端，以及它的队列长度。
  note_start: 最后一个开始的任务
  note_end: 最后一个完成的任务
