brief:
  title_rebooted: [Rebooted, 节点重启过]
  title_probably: [Probably rebooted, 节点很可能重启过]
en:
  summary: Many pods on one node restarted together.
  ago: ' {time} ago'
  note_restarted_time: restarted at that time
  note_node_reports: the node reports that it was rebooted
  title_rebooted_pods: '{node} was rebooted{when}: {n} of its pods restarted together'
  title_probably_rebooted: '{node} was probably rebooted{when}: {n} of its pods restarted together'
  why: On this node, {n} pods from {workloads} workloads restarted within three minutes, which is most of the pods that existed then. This points to a restart of the node or its container runtime, not a fault in the pods.
  fix: Find out why the node went down, unless the reboot was planned.
  shows_reboot_event: a reboot event (events are kept for about an hour)
  shows_when_node: when the node last booted
zh:
  summary: 同一节点上的许多 Pod 同时重启。
  ago: 在 {time} 前
  note_restarted_time: 当时重启
  note_node_reports: 节点报告它重启过
  title_rebooted_pods: '{node} {when}重启过：其上 {n} 个 Pod 同时重启'
  title_probably_rebooted: '{node} 很可能{when}重启过：其上 {n} 个 Pod 同时重启'
  why: 该节点上 {workloads} 个工作负载的 {n} 个 Pod 在三分钟内先后重启，占当时已有 Pod 的大多数。应是节点或容器运行时重启过，而不是 Pod 有问题。
  fix: 如果不是有意重启，查明该节点为何宕机。
  shows_reboot_event: 重启事件（事件约保留一小时）
  shows_when_node: 节点上次启动的时间
guesses: [title_probably_rebooted]
