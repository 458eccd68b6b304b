short_why:
  why_host_down_node: [1, 2]
brief:
  title: [Stopped reporting, 已停止上报]
en:
  summary: A node's kubelet has stopped reporting.
  shows_you_log: 'if you can log in: is the kubelet running, and what does its log say?'
  note_kubelet_stopped: the kubelet has stopped reporting
  note_status: STATUS is {status}
  note_stale_status: a stale status from before the node stopped reporting
  why_host_down_after: The host is down or unreachable, or its kubelet has stopped (Ready is Unknown, not False). After five minutes, its pods are replaced on other nodes, except DaemonSet and StatefulSet pods.
  why_host_down_node: The host is down or unreachable, or its kubelet has stopped (Ready is Unknown, not False). {n} ‹pod on the node still shows|pods on the node still show› Running ({which}), but that is only the last known status. StatefulSet pods are not replaced until the node recovers or is deleted.
  title: Node {name} has stopped reporting
  fix: Check the host first (console, ping), then the kubelet.
  last_resort: 'If you have confirmed that the host is permanently off, delete the node so that its StatefulSet pods can be rescheduled. Do not delete it while the host may still be running: two pods could write to the same volume.'
  shows_last_heartbeat: the last heartbeat (renewTime)
zh:
  summary: 节点的 kubelet 已停止上报状态。
  shows_you_log: 如果还能登录：kubelet 在运行吗？日志说了什么？
  note_kubelet_stopped: kubelet 已停止上报
  note_status: STATUS 为 {status}
  note_stale_status: 这是失联前的最后状态，不是当前状态
  why_host_down_after: 主机宕机、网络中断，或 kubelet 已停止（Ready 为 Unknown 而不是 False）。五分钟后其上的 Pod 会在其他节点重建，DaemonSet 和 StatefulSet 的 Pod 除外。
  why_host_down_node: 主机宕机、网络中断，或 kubelet 已停止（Ready 为 Unknown 而不是 False）。其上有 {n} 个 Pod 仍显示 Running（{which}），那只是最后一次上报的状态。StatefulSet 的 Pod 要等节点恢复或被删除后才会重建。
  title: 节点 {name} 失联：kubelet 已停止上报状态
  fix: 先检查主机（控制台、ping），再检查 kubelet。
  last_resort: 如果确认主机已关机且无法恢复，删除该节点，让 StatefulSet 的 Pod 得以迁移。主机可能仍在运行时不要删除：两个 Pod 可能同时写入一个卷。
  shows_last_heartbeat: 最后一次心跳的时间（renewTime）
