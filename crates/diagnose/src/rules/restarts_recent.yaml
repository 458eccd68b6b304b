short_why:
  why: [3]
  why_together: [2, 3]
brief:
  title: [Keeps restarting, 反复重启]
  title_container_restarted: [Restarted earlier, 曾经重启]
  title_container_running: [Restarted earlier, 曾经重启]
  title_restarted: [Restarted earlier, 曾经重启]
  title_recovered: [Restarted earlier, 曾经重启]
  title_pods_recovered: [Restarted earlier, 曾经重启]
  title_between: [Keeps crashing, 反复崩溃]
en:
  summary: Pods keep restarting, most recently within the last hour.
  title_keeps_restarting: '{name} keeps restarting: {count} ‹time|times› in {days} ‹day|days›'
  title_pods_keep: '{n} pods of {workload} keep restarting: up to {count} ‹time|times› in {days} ‹day|days›'
  title_container_restarted: '{name} is running again after {count} restarts; its last exit code was {code}'
  title_container_running: The container is running again after exiting with code {code}
  note_last_exit: the last exit code
  shows_probes_events: the exit code under `Last State`, and failed probes under `Events`
  shows_log_before: the log before the last exit
  title_restarted_times: '{name} has restarted {count} times, but has now been up for {minutes} ‹minute|minutes›'
  title_ready_but: '{name} is ready but keeps restarting: {count} times, most recently {minutes} ‹minute|minutes› ago'
  title_pods_ready: '{n} pods of {workload} are ready but keep restarting: up to {count} times, most recently {minutes} ‹minute|minutes› ago'
  why: Each restart drops in-flight requests. The pod list does not show the cause. Common causes are hitting the memory limit under load (OOMKilled) and an overly strict liveness probe.
  fix: Check the container's Last State. OOMKilled points to the memory limit, exit code 143 or 137 with `Killing` events to a probe, and anything else to the application.
  shows_last_state: 'Last State: reason and exit code'
  note_restart_count: restart count and last restart
  title_recovered: '{name} recovered {minutes} ‹minute|minutes› ago, after {count} ‹restart|restarts›'
  title_pods_recovered: '{n} pods of {workload} recovered {minutes} ‹minute|minutes› ago, after up to {count} ‹restart|restarts›'
  why_recovered: The container is ready, and has been running for much longer than its last failed run.
  fix_recovered: No action is needed.
  title_between_crashes: '{name} is crash-looping, {count} restarts; it is ready only until its next crash'
  why_between_crashes: Its last run exited with code {code} after {secs} ‹second|seconds›. The kubelet then waited {wait} seconds, as it does after repeated crashes.
  title_with_others: '{name} keeps restarting, most recently together with other pods'
  title_together: 'Pods keep restarting at the same time: {names}'
  why_together: Unrelated pods that restart together have a common cause. Controllers exit when a slow API server or etcd makes them lose their lease. If all pods of a node restart, the cause is the node or its runtime.
  fix_together: Read the previous log of one pod. If it reports a lost lease, check the API server and etcd.
zh:
  title_between_crashes: '{name} 反复崩溃，已重启 {count} 次；当前的就绪状态只会维持到下一次崩溃'
  why_between_crashes: 上一次运行了 {secs} 秒，以退出码 {code} 退出。随后 kubelet 等待了 {wait} 秒，这是连续崩溃后的退避。
  summary: Pod 反复重启，最近一次在一小时内。
  title_keeps_restarting: '{name} 反复重启：{days} 天内 {count} 次'
  title_pods_keep: '{workload} 的 {n} 个 Pod 反复重启：{days} 天内最多 {count} 次'
  title_container_restarted: '{name} 重启 {count} 次后已重新运行，上一次的退出码为 {code}'
  title_container_running: 容器已重新运行，上一次以退出码 {code} 退出
  note_last_exit: 上次运行的结束方式
  shows_probes_events: '`Last State` 中的退出码，以及 `Events` 中失败的探针'
  shows_log_before: 上次退出前的日志
  title_restarted_times: '{name} 重启过 {count} 次，此后已持续运行 {minutes} 分钟'
  title_ready_but: '{name} 在运行，但反复重启：已 {count} 次，最近一次在 {minutes} 分钟前'
  title_pods_ready: '{workload} 的 {n} 个 Pod 在运行，但反复重启：最多 {count} 次，最近一次在 {minutes} 分钟前'
  why: 每次重启都会中断正在处理的请求。列表看不出原因。常见原因是负载下触及内存上限（OOMKilled），或存活探针过于严格。
  fix: 查看容器的 Last State：OOMKilled 指向内存上限；退出码 143 或 137 且有 `Killing` 事件指向探针；其余指向程序自身。
  shows_last_state: Last State：原因与退出码
  note_restart_count: 重启的次数与时间
  title_recovered: '{name} 重启 {count} 次后，已于 {minutes} 分钟前恢复'
  title_pods_recovered: '{workload} 的 {n} 个 Pod 最多重启 {count} 次后，已于 {minutes} 分钟前恢复'
  why_recovered: 容器已就绪，且本次运行的时间已远超上一次失败的那次运行。
  fix_recovered: 无需处理。
  title_with_others: '{name} 反复重启，最近一次与其他 Pod 同时发生'
  title_together: 多个 Pod 反复同时重启：{names}
  why_together: 互不相关的 Pod 同时重启，说明存在共同的原因。API Server 或 etcd 过慢导致租约丢失时，控制器会退出。如果一个节点上的所有 Pod 都重启，则原因在该节点或其运行时。
  fix_together: 查看其中一个 Pod 上一次运行的日志。如果其中报告租约丢失，请检查 API Server 和 etcd。
