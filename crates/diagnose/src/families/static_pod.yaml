brief:
  title: [Not ready, 未就绪]
  not_ready: [Not ready, 未就绪]
  restarts: [Keeps crashing, 反复崩溃]
  cannot_restart: [Cannot start, 无法启动]
  running_but_not: [Not ready, 未就绪]
en:
  why_log_says: 'Its log says: "{said}".'
  title_not_ready_which: '{name} is not ready on {which}'
  note_not_ready: not ready, STATUS is {state}
  note_event_pod: an event for this pod
  title_running_but: '{pod} is running but not ready'
  title_not_ready_pod: '{pod} is not ready: {state}'
  fix: Check the previous container's log. The last lines usually give the reason.
  shows_why_container: why the container last exited
  shows_same_log: the same log from the node, if kubectl cannot fetch it
  not_ready_restarts: '{name} on {node} is not ready, {count} ‹restart|restarts›'
  restarts: '{name} on {node}: {state}, {count} ‹restart|restarts›'
  cannot_restart: '{name} on {node} cannot start: {state}'
  running_but_not: '{name} on {node} is running but not ready'
  not_ready: '{name} on {node} is not ready: {state}'
  why_container_probably_months: The container has probably been failing for months, although the pod is only {days} ‹day|days› old.
  why_container_probably_longer: The container has probably been failing for longer than the pod's age of {days} ‹day|days›.
  why_kubelet_waits: The kubelet waits up to 5 minutes between restarts, so {count} restarts take about {at_least} ‹day|days›, unless the kubelet itself restarted often.
zh:
  why_log_says: 其日志写道：“{said}”。
  title_not_ready_which: '{name} 在 {which} 上未就绪'
  note_not_ready: 未就绪，STATUS 为 {state}
  note_event_pod: 该 Pod 的事件
  title_running_but: '{pod} 正在运行但未就绪'
  title_not_ready_pod: '{pod} 未就绪：{state}'
  fix: 查看上次退出前的日志，最后几行通常就是原因。
  shows_why_container: 上一次为何退出
  shows_same_log: 如果 kubectl 取不到日志，可在节点上查看
  not_ready_restarts: '{node} 上的 {name} 未就绪，已重启 {count} 次'
  restarts: '{node} 上的 {name}：{state}，已重启 {count} 次'
  cannot_restart: '{node} 上的 {name} 无法启动：{state}'
  running_but_not: '{node} 上的 {name} 正在运行但未就绪'
  not_ready: '{node} 上的 {name} 未就绪：{state}'
  why_container_probably_months: 容器很可能已持续失败数月，而 Pod 只创建了 {days} 天。
  why_container_probably_longer: 容器持续失败的时间很可能超过了 Pod 的存在时间（{days} 天）。
  why_kubelet_waits: kubelet 在两次启动之间最长等待 5 分钟，{count} 次重启大约需要 {at_least} 天，除非 kubelet 自身经常重启。
guesses: [why_container_probably_months, why_container_probably_longer, why_kubelet_waits]
