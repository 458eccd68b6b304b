short_why:
  why_each_run: [2]
brief:
  cronjob_not_started: [Last run is still active, 上次运行尚未结束]
  cronjob_active_runs: [Runs pile up, 运行不断堆积]
en:
  summary: A CronJob's runs are not finishing.
  cronjob_not_started: 'CronJob {name} has not started a run for {time}: the last one is still active'
  why_concurrencypolicy_forbid: 'With `concurrencyPolicy: Forbid`, a run that does not finish blocks all later ones.'
  cronjob_active_runs: CronJob {name} has {count} active runs piling up
  why_each_run: Each run starts before the previous ones have finished. Either the process hangs, a sidecar keeps the pod running, or the pod cannot start.
  note_still_active: still active
  shows: the state of each run's pod
  note_oldest_active: the oldest active run
  where_oldest_run: where the oldest run is stuck
  fix: Find out why the oldest run is not finishing, then delete the stuck Jobs. Set `activeDeadlineSeconds` in the Job template to terminate runs that hang.
zh:
  summary: CronJob 启动的任务一直不结束。
  cronjob_not_started: CronJob {name} 已有 {time} 没有启动任务：上一次运行仍未结束
  why_concurrencypolicy_forbid: '设置 `concurrencyPolicy: Forbid` 后，一次不结束的运行会阻塞之后的所有运行。'
  cronjob_active_runs: CronJob {name} 有 {count} 次运行同时处于活动状态：它们一直不结束
  why_each_run: 每次运行都在之前的运行结束前启动，因此不断堆积。可能是程序卡住、sidecar 容器使 Pod 一直运行，或 Pod 无法启动。
  note_still_active: 仍在运行
  shows: 每次运行的 Pod 的状态
  note_oldest_active: 最早的一次未结束的运行
  where_oldest_run: 最早的那次运行卡在哪里
  fix: 查明最早的那次运行为何不结束，然后删除卡住的 Job。在 Job 模板中设置 `activeDeadlineSeconds`，以终止卡住的运行。
