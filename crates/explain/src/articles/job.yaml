name:
  en: Job
  zh: Job
picture:
  en: A task that runs to completion.
  zh: 运行到完成为止的任务。
# Source: kubernetes.io/docs/concepts/workloads/controllers/job.
what:
  en: A Job runs a one-off task, such as a backup or a migration. If the task fails, the Job retries it, up to six times by default.
  zh: Job 让一个程序运行到结束，例如备份或数据迁移。程序失败时会重试，默认最多六次。
check:
  en: COMPLETIONS shows equal numbers, such as `1/1`. If the Job failed and its Pods still exist, `kubectl logs job/NAME` shows why.
  zh: COMPLETIONS 左右两个数字相等，例如 `1/1`。如果 Job 失败，只要它的 Pod 还在，就能用 `kubectl logs job/NAME` 查看原因。
without:
  en: In a Deployment, the task would be restarted every time it finished.
  zh: 换成 Deployment，程序结束后会被一次又一次地重新启动。
