short_why:
  why_kubelet_lists: [2]
brief:
  title_node_not_takes: [Runtime is too slow, 容器运行时过慢]
  title_node_not_container: [Runtime not responding, 容器运行时无响应]
en:
  summary: A node's container runtime is not responding to the kubelet.
  note_kubelet_reason: the kubelet's reason
  note_status: STATUS is {status}
  note_log_confirms: the log confirms this
  title_node_not_takes: 'Node {name} is not Ready: its runtime takes too long to list containers (PLEG)'
  title_node_not_container: 'Node {name} is not Ready: its container runtime is not responding'
  why_kubelet_lists: The kubelet lists all containers every second, but has not succeeded for three minutes. The runtime is hung, or slowed by a busy disk or too many containers.
  why_kubelet_running: The kubelet is running, but {unit} is not responding. Containers on the node cannot be started or stopped; existing ones usually keep running.
  fix_check_docker: Check Docker's log and the disk on the node, then run `systemctl restart docker`. This stops all its containers unless `live-restore` is enabled.
  fix_check_log: Check the {unit} log and the disk on the node, then run `systemctl restart {unit}`.
  shows_runtime_running: is the runtime running, and what does its log say?
  shows_disk_full: is the disk full or busy?
  shows_message_ready: the message in the Ready condition
zh:
  summary: 节点的容器运行时没有响应 kubelet。
  note_kubelet_reason: kubelet 报告的原因
  note_status: STATUS 为 {status}
  note_log_confirms: 其日志中也有同样的记录
  title_node_not_takes: 节点 {name} 未就绪：运行时列出容器过慢（PLEG）
  title_node_not_container: 节点 {name} 未就绪：容器运行时没有响应
  why_kubelet_lists: kubelet 每秒列出一次所有容器，但已有三分钟没有成功。可能是运行时卡住，也可能是磁盘繁忙或容器过多导致变慢。
  why_kubelet_running: kubelet 在运行，但 {unit} 没有响应它。该节点上无法启动或停止容器；已在运行的通常不受影响。
  fix_check_docker: 查看该节点上 docker 的日志并检查磁盘，然后执行 `systemctl restart docker`。除非设置了 `live-restore`，否则会停止其中的所有容器。
  fix_check_log: 查看该节点上 {unit} 的日志并检查磁盘，然后执行 `systemctl restart {unit}`。
  shows_runtime_running: 它在运行吗？日志说了什么？
  shows_disk_full: 磁盘是否已满或繁忙？
  shows_message_ready: Ready 状况中的消息
guesses: [why_kubelet_lists]
