brief:
  title: [Cordoned, 已封锁]
en:
  summary: A node is cordoned.
  note_schedulingdisabled: SchedulingDisabled
  note_also_cordoned: also cordoned
  note_pod_pending: Pending, and the scheduler lists the cordoned node as a reason
  why_user_upgrade: A user or an upgrade marked the node unschedulable; existing pods keep running. Nodes are often left cordoned by mistake after maintenance.
  why_new_pods: New pods are not scheduled on a cordoned node, and no other node can run {which}.
  title_node_cordoned: Node {name} is cordoned and accepts no new pods
  title_nodes_cordoned: '{n} nodes are cordoned: {which}'
  fix: Check whether maintenance is still in progress. When it is finished, run `kubectl uncordon {all}`.
  shows: who set `unschedulable`, and when
  why_every_node: Every node is cordoned, so new pods cannot be scheduled. Existing pods keep running.
zh:
  summary: 节点已标记为不可调度（cordon）。
  note_schedulingdisabled: SchedulingDisabled
  note_also_cordoned: 同样不可调度
  note_pod_pending: 处于 Pending，调度器给出的原因包括该节点不可调度
  why_user_upgrade: 有人或某次升级将其标记为不可调度；其上的 Pod 继续运行。维护结束后常常会忘记恢复调度。
  why_new_pods: 新的 Pod 不会调度到已标记为不可调度的节点，而其他节点都无法接收 {which}。
  title_node_cordoned: 节点 {name} 已标记为不可调度：不接收新的 Pod
  title_nodes_cordoned: '{n} 个节点已标记为不可调度：{which}'
  fix: 先确认是否有人正在维护。维护完成后执行 `kubectl uncordon {all}`。
  shows: 是谁在何时设置了 `unschedulable`
  why_every_node: 所有节点都已标记为不可调度，因此新的 Pod 无法调度。现有的 Pod 继续运行。
