en:
  pod_waiting_unbound: the pod is waiting for an unbound PVC
  pods_notready_node: pods on a NotReady node also get this event
  workload_other_members: the workload's other members are not running
  pod_networking_down: pod networking is down there
  every_node_taint: every node has this taint
  own_messages_report: its own messages report the reason
  resource_depends: "{kind} {name} refers to it, and has failed"
zh:
  resource_depends: "{kind} {name} 引用了它，且已失败"
  pod_waiting_unbound: Pod 在等待尚未绑定卷的 PVC
  pods_notready_node: 节点变为 NotReady 时，其上的 Pod 也会收到该事件
  workload_other_members: 同一工作负载的其他成员没有运行
  pod_networking_down: 那里的 Pod 都无法获得网络
  every_node_taint: 所有节点都带有该污点
  own_messages_report: 它自己的消息说明了原因
