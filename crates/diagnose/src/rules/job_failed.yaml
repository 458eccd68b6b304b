short_why:
  why_failed_job: []
brief:
  title: [Job has failed, Job 失败]
en:
  summary: A Job has failed.
  note_job_failed: its final status
  note_one_attempts: one of its attempts
  note_later_run: a later run succeeded
  why_job_exceeded: The Job exceeded `activeDeadlineSeconds`, so its pods were terminated. It will not be retried.
  why_job_pods: The Job's pods failed more times than `backoffLimit` allows (6 by default). It will not be retried.
  why_failed_job: A failed Job is not retried.
  title_job_failed_but: Job {name} failed, but a later run succeeded
  title_job_failed: Job {name} has failed
  fix_no_action: No action is needed unless you need the result of that run.
  fix_read_log: Read the log of a failed pod and fix the cause, then delete and recreate the Job. A finished Job cannot be restarted.
  shows_why_pod: why the pod failed
  shows_attempts_limits: attempts, limits and events
  title_old_job: Job {name} has failed, and is {days} days old
  fix_logged_error: Look up the quoted error in the documentation of the program. After the fix, create the Job again.
zh:
  title_old_job: Job {name} 已失败，创建于 {days} 天前
  summary: Job 已失败。
  note_job_failed: 最终状态
  note_one_attempts: 它的一次尝试
  note_later_run: 之后的一次运行成功了
  why_job_exceeded: 运行时间超过了 `activeDeadlineSeconds`，它的 Pod 已被终止。Job 不会再重试。
  why_job_pods: 它的 Pod 失败次数超过了 `backoffLimit`（默认 6）。Job 不会再重试。
  why_failed_job: 失败的 Job 不会再重试。
  title_job_failed_but: Job {name} 失败过，但之后的运行已成功
  title_job_failed: Job {name} 已失败
  fix_no_action: 无需处理，除非需要那次运行的结果。
  fix_read_log: 查看失败 Pod 的日志并修复原因，然后删除并重新创建 Job：已结束的 Job 无法重新启动。
  shows_why_pod: 它的 Pod 为何失败
  shows_attempts_limits: 尝试次数、上限与事件
  fix_logged_error: 在该程序的文档中查找所引用的错误。修复后重新创建该 Job。
