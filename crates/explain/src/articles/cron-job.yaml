name:
  en: CronJob
  zh: CronJob
synonyms: [定时任务]
picture:
  en: Runs a Job on a schedule.
  zh: 按时间表运行 Job。
# Source: kubernetes.io/docs/concepts/workloads/controllers/cron-jobs.
what:
  en: "A CronJob creates Jobs on a schedule: `0 3 * * *` means daily at 03:00. Unless `timeZone` is set, the schedule uses the controller manager's time zone, often UTC."
  zh: CronJob 按时间表创建 Job：`0 3 * * *` 表示每天 3:00。没有设置 `timeZone` 时，以控制器管理器的时区为准，往往是 UTC。
check:
  en: In `kubectl get cronjobs -A`, SUSPEND is `False` and LAST SCHEDULE matches the schedule. Also check that its Jobs succeeded.
  zh: "`kubectl get cronjobs -A` 中，SUSPEND 为 `False`，LAST SCHEDULE 与时间表相符。还要看它创建的 Job：启动了不等于成功了。"
without:
  en: "Missed runs are easy to overlook: backups can be missing for weeks before anyone notices."
  zh: 错过的执行很容易被忽略：备份可能已经缺了几个星期，到要用时才发现。
