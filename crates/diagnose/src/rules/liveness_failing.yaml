brief:
  title_keeps_being: [Probably killed by its probe, 很可能被探针终止]
  title_keeps_failing: [Liveness probe fails, 存活探针失败]
  title_killed_startup: [Killed by its startup probe, 被启动探针终止]
  title_killed_liveness: [Killed by its liveness probe, 被存活探针终止]
en:
  summary: A container is killed because its liveness or startup probe fails.
  note_stopped_signal: stopped by a signal
  note_restart_count: the restart count
  title_keeps_being: '{name} keeps being killed (exit code {code}), probably by its liveness probe'
  why_container_stopped: The container was stopped by a signal, and an out-of-memory kill would normally show as OOMKilled. This matches how the kubelet stops a container that keeps failing its liveness probe.
  fix_find_failing: Find the failing probe in the events. If the application is just slow, add a startup probe or raise the timeout.
  shows_unhealthy_killing: '`Unhealthy` and `Killing` events'
  why_after_each: After each start, the container has about {budget} s to pass the probe (delay + period × failures).
  why_application_may: The application may just be slow.
  note_probe_failure: the probe failure
  note_kubelet_kills: the kubelet kills the container
  title_keeps_failing: '{name} keeps failing its liveness probe'
  title_killed_startup: '{name} is killed by its startup probe before it finishes starting'
  title_killed_liveness: '{name} is killed by its liveness probe'
  fix_raise_startup: Raise the startup probe's `failureThreshold` if the application needs longer to start. If it never responds, correct the port or path.
  fix_add_startup: Add a startup probe if the container is killed during startup. If it is killed under load, raise the timeout and find the bottleneck. A liveness probe should not depend on other services.
  shows_probe_settings: the probe settings, events and exit code
  shows_container_log: the container's log before it was killed
  why_component: A control-plane component usually fails its health check because its node is overloaded, or because etcd is slow or unreachable.
  fix_component: Check etcd, and the disk and CPU load of the control-plane node. Leave the probe as it is.
  shows_failing_check: whether the API server's etcd check fails
zh:
  summary: 容器因存活探针或启动探针失败而被终止。
  note_stopped_signal: 被信号终止
  note_restart_count: 它的重启次数
  title_keeps_being: '{name} 反复被终止（退出码 {code}），多半是存活探针所致'
  why_container_stopped: 容器是被信号终止的，而内存不足通常会显示为 OOMKilled。这符合 kubelet 在存活探针持续失败时停止容器的方式。
  fix_find_failing: 从事件中找出失败的探针。如果程序只是较慢，添加启动探针或调大超时。
  shows_unhealthy_killing: '`Unhealthy` 和 `Killing` 事件'
  why_after_each: 每次启动后，它有大约 {budget} 秒通过探针（延迟 + 周期 × 失败次数）。
  why_application_may: 程序可能只是较慢。
  note_probe_failure: 失败的检查
  note_kubelet_kills: kubelet 终止容器
  title_keeps_failing: '{name} 的存活探针反复失败'
  title_killed_startup: '{name} 尚未启动完成就被启动探针终止'
  title_killed_liveness: '{name} 被存活探针终止'
  fix_raise_startup: 如果启动需要更久，调大启动探针的 `failureThreshold`；如果始终没有应答，更正端口或路径。
  fix_add_startup: 如果在启动阶段被终止，添加启动探针；如果在高负载时被终止，调大超时并找出瓶颈。存活探针不应依赖其他服务。
  shows_probe_settings: 探针、事件与退出码
  shows_container_log: 被终止之前的日志
  why_component: 控制平面组件的健康检查失败，通常是因为所在节点过载，或 etcd 过慢、不可达。
  fix_component: 检查 etcd，以及控制平面节点的磁盘和 CPU 负载。不要修改探针。
  shows_failing_check: API Server 的 etcd 检查是否失败
guesses: [title_keeps_being]
