short_why:
  why_text_not: [2]
brief:
  title: [Not ready, 未就绪]
  title_keeps: [Keeps restarting, 反复重启]
  title_pods_keep: [Keeps restarting, 反复重启]
en:
  summary: A pod has been running for a long time, but is not ready.
  why_pod_had: The pod has had enough time to start, so either its readiness probe is failing or one of its containers has exited. It receives no Service traffic until it is ready.
  still_not_ready: still not ready long after starting
  why_text_not: The text does not show the pod's age. Unless the pod has just started, either its readiness probe is failing or one of its containers has exited. It receives no Service traffic until it is ready.
  why_already_needed: The pod may still be starting, but calls to it already fail. It receives no Service traffic until it is ready.
  running_but_not: running, but not ready
  title_running_but: '{name} is running but not ready'
  title_pods_running: '{n} pods of {workload} are running but not ready'
  fix_find_failing: Find the failing check in the events and logs, then fix what it depends on.
  shows_container_not: which container is not ready, and why its probe fails
  shows_application_waiting: what the application is waiting for
  title_keeps_restarting: '{name} keeps restarting before it becomes ready: {count} times so far'
  title_pods_keep: '{n} pods of {workload} keep restarting before they become ready: up to {count} times so far'
  why_either_container: Either the container exits on its own, or its liveness probe kills it before startup completes. The pod list does not show which.
  fix_check_exit: 'Check the exit code. 137 or 143 with `Killing` events points to the probe: add a startup probe to allow more time. Otherwise, look for the reason in the previous container''s log.'
  shows_last_state: Last State and events
  shows_log_before: the log before the last exit
  note: not ready, with restarts
zh:
  summary: Pod 在运行，却长时间没有就绪。
  why_pod_had: 它早已启动，本应就绪：可能是就绪探针失败，或者多个容器中有一个已退出。就绪之前，它不会从 Service 收到流量。
  still_not_ready: 未就绪，而上次启动已过去很久
  why_text_not: 文本没有显示该 Pod 已运行多久。除非 Pod 刚刚启动，否则是就绪探针失败，或者有容器已退出。就绪之前，它不会从 Service 收到流量。
  why_already_needed: 该 Pod 可能仍在启动，但对它的调用已经失败。就绪之前，它不会从 Service 收到流量。
  running_but_not: 在运行，但未就绪
  title_running_but: '{name} 在运行但未就绪'
  title_pods_running: '{workload} 的 {n} 个 Pod 在运行但未就绪'
  fix_find_failing: 从事件和日志找出失败的检查，再修复它所依赖的部分。
  shows_container_not: 哪个容器未就绪，探针为何失败
  shows_application_waiting: 程序在等待什么
  title_keeps_restarting: '{name} 在就绪之前反复重启：已 {count} 次'
  title_pods_keep: '{workload} 的 {n} 个 Pod 在就绪之前反复重启：最多已 {count} 次'
  why_either_container: 要么它自行退出，要么它没有及时启动而被存活探针终止。列表看不出是哪一种。
  fix_check_exit: 退出码为 137 或 143 且有 `Killing` 事件，说明是探针：添加启动探针，给它更多时间。否则在上次运行的日志中查找原因。
  shows_last_state: Last State 与事件
  shows_log_before: 上次退出前的日志
  note: 未就绪，及其重启次数
