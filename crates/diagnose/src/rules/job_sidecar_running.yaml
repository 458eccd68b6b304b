brief:
  title: [Sidecar keeps running, sidecar 仍在运行]
en:
  summary: A container of a Job has completed, but another one keeps the pod running.
  title: '{kind} {name} does not complete: container {sidecar} is still running'
  why: Container {done} has exited successfully, but a Job completes only when all its containers have exited.
  fix: 'If {sidecar} is a sidecar, move it to `initContainers` with `restartPolicy: Always` (Kubernetes 1.29 or later). Then delete the stuck Job.'
  shows: whether {sidecar} still has work to do
  note_running: '{sidecar} is running'
  note_done: '{done} has exited'
zh:
  summary: Job 的一个容器已完成，但另一个容器使 Pod 继续运行。
  title: '{kind} {name} 无法完成：容器 {sidecar} 仍在运行'
  why: 容器 {done} 已成功退出，但只有所有容器都退出后 Job 才会完成。
  fix: '如果 {sidecar} 是 sidecar 容器，请把它移到 `initContainers` 并设置 `restartPolicy: Always`（需要 Kubernetes 1.29 或更高版本），然后删除卡住的 Job。'
  shows: '{sidecar} 是否还有任务未完成'
  note_running: '{sidecar} 正在运行'
  note_done: '{done} 已退出'
