short_why:
  why_container_starts: []
  why_input_not: [1]
  why_log_ends: [1]
  why_memory_limit: [2]
brief:
  title_cannot_start: [Cannot start, 无法启动]
  title_pods_cannot: [Cannot start, 无法启动]
  title_exited: [Exited with an error, 出错退出]
  title_pods_exited: [Exited with an error, 出错退出]
  title_no_start: [Cannot start, 无法启动]
  title_pods_no_start: [Cannot start, 无法启动]
  title_pods_crash: [Keeps crashing, 反复崩溃]
  crash_looping: [Keeps crashing, 反复崩溃]
  sidecar_crash_looping: [Sidecar keeps crashing, sidecar 反复崩溃]
  cannot_start_init: [Init container fails, Init 容器失败]
  why_memory_limit: [Probably out of memory, 很可能是内存耗尽]
  why_probe_in_time: [Probably killed by its probe, 很可能被探针终止]
en:
  summary: A container is crash-looping or has exited with an error.
  note_kubelet_message: the kubelet's message
  why_container_exited: The container exited with an error, and no other pod of this workload is running or has completed.
  why_init_container: An init container is failing, so the main containers cannot start.
  why_container_starts: The container starts, exits and is restarted. The back-off delay doubles each time, up to five minutes by default.
  fix_read_log: Read the log of the failed run. The last lines usually show the cause.
  why_runtime_could: 'The runtime could not start the container: the command is missing from the image or is not executable, or a mount is invalid. The process never ran, so there is no log.'
  fix_check_message: Check the message in the container's state for the command or mount that failed.
  container: the container
  container_name: container {name}
  note_how_exited: how {name} exited
  why_last_run: The last run of {name} exited with code {code}.
  note_completed_run: 'Completed: that run exited successfully'
  note_runtime_message: the runtime's message
  why_input_not: The input does not show why the container exits.
  fix_check_changed: 'Check what changed before the first crash: the image, the configuration or a dependency. No line of the pasted log is a known error.'
  note_end_of_log: the last lines in the log of {name}
  shows_last_log: the last log lines before the exit
  shows_exit_code: exit code, probes, events
  shows_log_read: the log, read on the node because `kubectl logs` cannot fetch it
  title_cannot_start: '{name} cannot start: '
  title_pods_cannot: '{n} pods of {workload} cannot start: '
  title_exited_error: '{name} exited with an error'
  title_pods_exited: '{n} pods of {workload} exited with an error'
  title_no_start: '{name} cannot start'
  title_pods_no_start: '{n} pods of {workload} cannot start'
  crash_looping: '{name} is crash-looping'
  cannot_start_init_init: '{name} cannot start: init container {init} is failing'
  cannot_start_init: '{name} cannot start: an init container is failing'
  title_pods_crash: '{n} pods of {workload} are crash-looping'
  restart: ', 1 restart'
  restarts: ', {count} restarts'
  up_restarts: ', up to {count} restarts'
  note_memory_limit: the memory limit
  why_memory_limit: 'The container was killed (SIGKILL), and has no liveness or startup probe. It probably exceeded its memory limit of {limit}: the runtime does not always report that as OOMKilled.'
  fix_memory_limit: Check the kernel log of the node for `Memory cgroup out of memory`. If it is there, raise the memory limit above {limit} or reduce the memory use.
  note_probe: the probe's delay, period and failure threshold
  startup_probe: startup probe
  liveness_probe: liveness probe
  why_probe_in_time: It ran for {secs} seconds, about as long as its {probe} needs to fail, so the kubelet probably stopped it.
  fix_probe_in_time: Look for `Unhealthy` events of the pod. Check the probe's path and port, and whether the program needs longer to start.
  note_termination_message: the container's termination message
  why_termination_message: 'Its termination message is: "{message}".'
  sidecar_crash_looping: '{name}: sidecar {sidecar} is crash-looping'
  why_log_ends: Its log has no error that Porthole knows, but the last lines often give the reason.
  fix_read_end: 'If the last lines of the log give no reason, check what changed before the first crash: the image, the configuration or a dependency.'
zh:
  note_termination_message: 容器的终止消息
  why_termination_message: '它的终止消息是：“{message}”。'
  note_probe: 探针的延迟、周期和失败阈值
  startup_probe: 启动探针
  liveness_probe: 存活探针
  why_probe_in_time: 它运行了 {secs} 秒，与{probe}判定失败所需的时间相当，因此很可能是被 kubelet 停止的。
  fix_probe_in_time: 查看该 Pod 是否有 `Unhealthy` 事件。检查探针的路径和端口，以及程序是否需要更长的启动时间。
  summary: 容器反复退出，或出错退出。
  note_kubelet_message: kubelet 报告的原因
  why_container_exited: 它出错退出，也没有同一工作负载的其他 Pod 在运行或已完成。
  why_init_container: 主容器要等待 Init 容器，而其中一个失败了。
  why_container_starts: 容器启动后就退出，又被重新启动。两次启动的间隔逐次加倍，默认最长五分钟。
  fix_read_log: 查看上次退出前的日志，最后几行通常就是原因。
  why_runtime_could: 容器运行时无法启动它的程序：镜像中没有该命令、命令没有执行权限，或挂载无效。程序从未运行，因此没有日志。
  fix_check_message: 查看容器状态中的消息，确认是哪个命令或挂载失败。
  container: 容器
  container_name: '容器 {name} '
  note_how_exited: '{name}的退出方式'
  why_last_run: '{name}上一次运行的退出码是 {code}。'
  note_completed_run: Completed：那次运行正常结束
  note_runtime_message: 容器运行时报告的原因
  why_input_not: 仅凭输入看不出退出原因。
  fix_check_changed: 检查首次崩溃之前有哪些变更：镜像、配置，或程序依赖的服务。已粘贴的日志中没有已知的错误。
  note_end_of_log: '{name} 日志的最后几行'
  shows_last_log: 上次退出前的日志
  shows_exit_code: 退出码、探针与事件
  shows_log_read: 直接在节点上查看它的日志：`kubectl logs` 访问不到该节点
  title_cannot_start: '{name} 无法启动：'
  title_pods_cannot: '{workload} 的 {n} 个 Pod 无法启动：'
  title_exited_error: '{name} 出错退出'
  title_pods_exited: '{workload} 的 {n} 个 Pod 出错退出'
  title_no_start: '{name} 无法启动'
  title_pods_no_start: '{workload} 的 {n} 个 Pod 无法启动'
  crash_looping: '{name} 反复退出'
  cannot_start_init_init: '{name} 无法启动：Init 容器 {init} 失败'
  cannot_start_init: '{name} 无法启动：Init 容器失败'
  title_pods_crash: '{workload} 的 {n} 个 Pod 反复退出'
  restart: ，已重启 1 次
  restarts: ，已重启 {count} 次
  up_restarts: ，最多已重启 {count} 次
  note_memory_limit: 内存限制
  why_memory_limit: 容器被 SIGKILL 终止，而它没有存活探针或启动探针。很可能是超出了 {limit} 的内存限制：运行时并不总是把这种情况报告为 OOMKilled。
  fix_memory_limit: 在节点的内核日志中查找 `Memory cgroup out of memory`。如果存在，把内存限制调到 {limit} 以上，或减少内存用量。
  sidecar_crash_looping: '{name}：sidecar 容器 {sidecar} 反复退出'
  why_log_ends: 日志中没有 Porthole 已知的错误，但最后几行往往说明了原因。
  fix_read_end: 如果日志的最后几行没有给出原因，检查首次崩溃之前有哪些变更：镜像、配置，或程序依赖的服务。
