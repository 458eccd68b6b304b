short_why:
  why_node_kubelet_still: [1, 2]
brief:
  title: [Not ready, 未就绪]
en:
  summary: A node is not Ready.
  note_status: STATUS is {status}
  note_still_shown: still shown as Running, possibly a stale status from before the node stopped reporting
  why_node_kubelet_after: The node's kubelet is not reporting a healthy status. After about five minutes, the pods are replaced on other nodes. DaemonSet pods are not, and neither are StatefulSet pods if the kubelet has stopped reporting.
  why_node_kubelet_still: The node's kubelet is not reporting a healthy status. {n} ‹pod on the node is|pods on the node are› still shown as Running ({which}); if the kubelet has stopped reporting, that status may be stale.
  title_node: Node {name} is {status}
  fix_check_node: Check the node's Ready condition to see whether the host, the kubelet or the network plugin has failed.
  shows_reason_ready: the reason in the Ready condition
  shows_kubelet_running: is the kubelet running, and what does its log say?
  title_node_joined: Node {name} joined {secs} s ago and is not Ready yet
  why_new_node: A new node is NotReady until its network plugin (CNI) starts, which usually takes a minute or two.
  fix_wait_two: Wait two minutes. If the node stays NotReady, check that a network plugin is installed and read the node's Ready condition.
  note_node_status: the node's STATUS and AGE
zh:
  summary: 节点未就绪。
  note_status: STATUS 为 {status}
  note_still_shown: 仍显示 Running：可能是节点失联前的最后状态
  why_node_kubelet_after: 该节点的 kubelet 没有上报健康状态。约五分钟后，其上的 Pod 会在其他节点重建。DaemonSet 的 Pod 除外；如果 kubelet 已失联，StatefulSet 的 Pod 也除外。
  why_node_kubelet_still: 该节点的 kubelet 没有上报健康状态。其上有 {n} 个 Pod 仍显示 Running（{which}）；如果 kubelet 已失联，该状态可能已过时。
  title_node: 节点 {name} 的状态为 {status}
  fix_check_node: 查看该节点的 Ready 状况：它能区分是主机宕机，还是 kubelet 或网络插件故障。
  shows_reason_ready: Ready 状况中的原因
  shows_kubelet_running: kubelet 在运行吗？日志说了什么？
  title_node_joined: 节点 {name} 于 {secs} 秒前加入，尚未就绪
  why_new_node: 新节点在网络插件（CNI）运行之前处于 NotReady，这通常需要一两分钟。
  fix_wait_two: 等待两分钟。如果节点仍为 NotReady，检查是否已安装网络插件，并查看节点的 Ready 状况。
  note_node_status: 它的 STATUS 与 AGE
