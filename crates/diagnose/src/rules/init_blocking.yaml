short_why:
  why_init_containers: [2]
brief:
  title: [Init container not finished, Init 容器尚未结束]
en:
  summary: A pod is stuck waiting for an init container.
  note_init_containers: 'init containers finished: {done} of {all}'
  note_init_container: the init container's command
  note_waiting: waiting for {service}
  why_init_container: The init container's command waits for Service {service}, which does not exist in this namespace.
  why_init_containers: 'Init containers run in order, and the main containers start only after the last one finishes (sidecars with `restartPolicy: Always` only need to have started). An init container is still running, which usually means it is waiting for a database, a Service or a migration lock.'
  title_waiting: '{name} has been waiting {time} for its init containers ({done} of {all} done)'
  title_pods_waiting: '{n} pods of {workload} are waiting for their init containers ({done} of {all} done)'
  fix: Read the init container's log, then restore the dependency it is waiting for.
  shows_init_container: what the init container is waiting for
  shows_init_containers: the init containers and their commands
zh:
  summary: Pod 长时间等待 Init 容器。
  note_init_containers: '{all} 个 Init 容器完成了 {done} 个'
  note_init_container: 它执行的命令
  note_waiting: 它在等待 {service}
  why_init_container: 它的命令在等待 Service {service}，而该命名空间中没有这个 Service。
  why_init_containers: 'Init 容器依次运行，全部完成后主容器才会启动（`restartPolicy: Always` 的 sidecar 容器只需启动即可）。有一个 Init 容器仍在运行：通常在等待数据库、Service 或迁移锁。'
  title_waiting: '{name} 已等待 Init 容器 {time}（完成 {done}/{all}）'
  title_pods_waiting: '{workload} 的 {n} 个 Pod 在等待 Init 容器（完成 {done}/{all}）'
  fix: 查看该 Init 容器的日志，再恢复它所等待的依赖。
  shows_init_container: 它在等待什么
  shows_init_containers: Init 容器及其命令
