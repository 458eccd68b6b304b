brief:
  title: [Missing on a node, 节点上缺少该组件]
en:
  note_ready_but: Ready, but without this pod
  note_another_node: another node has one
  title: '{name} is missing on {which}'
  fix: Compare the node's taints and labels with the DaemonSet's tolerations and nodeSelector.
  shows_desired_pod: the desired pod count and node selector
  shows_taint_daemonset: a taint that the DaemonSet does not tolerate
zh:
  note_ready_but: 节点为 Ready，但其上没有该 Pod
  note_another_node: 其他节点上有
  title: '{which} 上缺少 {name}'
  fix: 对比该节点的污点、标签与 DaemonSet 的容忍度、nodeSelector。
  shows_desired_pod: 期望的 Pod 数量与节点选择算符
  shows_taint_daemonset: DaemonSet 不容忍的污点
