short_why:
  why: [1, 3]
brief:
  title: [Suspended, 已暂停]
en:
  summary: A backup or clean-up job is suspended.
  title: CronJob {name} is suspended and will not run
  why_never_ran: The name suggests a backup or clean-up job. No previous run is shown, and none will start until the CronJob is resumed.
  why: 'The name suggests a backup or clean-up job. No run will start until the CronJob is resumed. Last run: {last}.'
  fix: 'Find out who suspended the CronJob. Resume it at a suitable time: unless `startingDeadlineSeconds` is set, a missed run starts immediately.'
  shows: who suspended it, and when
  note: suspended
zh:
  summary: 备份或清理任务被暂停。
  title: CronJob {name} 已暂停：不会运行
  why_never_ran: 从名称看，它负责备份或清理。文本中看不到它运行过，恢复之前也不会启动。
  why: 从名称看，它负责备份或清理。恢复之前不会再启动。上次运行：{last}。
  fix: 先确认是谁暂停的，再选择合适的时间恢复：如果没有设置 `startingDeadlineSeconds`，错过的任务会立即启动。
  shows: 是谁在何时暂停的
  note: 它已暂停
