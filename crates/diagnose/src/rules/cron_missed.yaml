brief:
  title: [Misses its schedule, 未按计划运行]
en:
  summary: A CronJob is not starting its Jobs.
  why_cronjob_missed: 'The CronJob missed more than 100 runs: it was suspended or blocked by `concurrencyPolicy: Forbid`, or the controller was down.'
  why_old_kubernetes: In this old Kubernetes release, the controller then stops creating Jobs.
  why_controller_starts: The controller starts only the most recent missed run.
  fix_set_startingdeadlineseconds: Set `startingDeadlineSeconds`, for example to 3600, so that older runs are ignored.
  why_controller_not: 'The controller does not recognise the CronJob''s time zone: `{message}`.'
  fix_set_timezone: Set `timeZone` to a valid IANA time zone name.
  why_run_could: 'A run could not start within `startingDeadlineSeconds`: the controller was late, or the previous run had not finished.'
  fix_increase_startingdeadlineseconds: Increase `startingDeadlineSeconds`, and check whether runs take longer than their interval.
  why_cronjob_cannot: 'The CronJob cannot create its Job: `{message}`.'
  fix_fix_error: Correct the schedule, the Job template or the quota that the message names. The next run then starts automatically.
  title: 'CronJob {name} is not running on schedule: {reason}'
  shows: schedule, last run, events
  note: the controller's message
zh:
  summary: CronJob 没有启动 Job。
  why_cronjob_missed: '它错过了 100 次以上的调度：曾被暂停、被 `concurrencyPolicy: Forbid` 阻塞，或控制器未运行。'
  why_old_kubernetes: 在这个较旧的 Kubernetes 版本中，控制器此后不再创建 Job。
  why_controller_starts: 控制器只补跑最近一次。
  fix_set_startingdeadlineseconds: 设置 `startingDeadlineSeconds`，例如 3600：更早错过的调度不再计入。
  why_controller_not: 控制器无法识别它的时区：`{message}`。
  fix_set_timezone: 把 `timeZone` 改为有效的 IANA 时区名称。
  why_run_could: 未能在 `startingDeadlineSeconds` 内启动：控制器延迟，或上一次运行仍未结束。
  fix_increase_startingdeadlineseconds: 调大 `startingDeadlineSeconds`，并检查每次运行是否超过了调度间隔。
  why_cronjob_cannot: CronJob 无法创建 Job：`{message}`。
  fix_fix_error: 更正消息中提到的调度时间、Job 模板或配额。之后下一次运行会自动开始。
  title: CronJob {name} 错过了调度：{reason}
  shows: 调度、上次运行与事件
  note: 控制器报告的原因
guesses: [why_cronjob_missed, why_run_could]
