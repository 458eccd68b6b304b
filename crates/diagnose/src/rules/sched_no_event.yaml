short_why:
  why_cluster_no: []
  why_pod_not_same: [2]
  why_pod_not_scheduler: [2]
brief:
  title: [Not scheduled, 尚未调度]
  title_pods_pending: [Cluster has no nodes, 集群没有节点]
en:
  summary: A pod is Pending, and the text does not show why.
  note_pending_since: Pending since it was created
  note_node_list: the node list is empty
  why_cluster_no: The cluster has no node to run pods on.
  note_pvc_same: a PVC in the same namespace is also Pending
  why_pod_not_same: The pod has not been scheduled, and the list does not show why. PVC {claim} in the same namespace is also Pending; if the pod uses it, start there.
  why_no_node: No node in the text is Ready, and only Ready nodes accept new pods.
  why_pod_not_scheduler: The pod has not been scheduled, and the list does not show why. The scheduler records the reason in a pod event, such as insufficient resources, taints, labels or an unbound PVC. If there is no such event, the scheduler is down or the pod specifies a different one.
  title_pods_pending: '{n} ‹pod is|pods are› Pending: the cluster has no nodes'
  title_still_pending: '{name} is still Pending'
  title_pods_still: '{n} pods are still Pending ({which})'
  fix_join_node: Join a node to the cluster. On a single-machine cluster, start the kubelet or agent.
  fix_fix_problem: Fix the problem reported in the pod's FailedScheduling event.
  shows_node_joined: whether a node has joined or a certificate request is pending
  shows_scheduler_reason: the scheduler's reason, under Events
  shows_any_node: whether any node is Ready
  shows_scheduler_running: whether the scheduler is running, if the pod has no events
  dns_has_no_node: the DNS pods have no node to run on
  title_all_tainted: '{name} is Pending, and every node has a taint'
  why_all_tainted: A pod is scheduled only on a node whose taints it tolerates, and {node} has {taint}.
  fix_all_tainted: Find out why the taint is set. Then remove it, add a toleration to the pod, or add a node without it.
  note_taint: the taint
  why_even_dns: Even the DNS pods wait, so probably no node is Ready, or every node has a taint.
zh:
  why_even_dns: 连 DNS Pod 都在等待，因此很可能没有 Ready 的节点，或者每个节点都有污点。
  summary: Pod 在等待节点，而文本没有说明原因。
  note_pending_since: 自创建起一直是 Pending
  note_node_list: 节点列表为空
  why_cluster_no: 集群里没有任何可以运行 Pod 的节点。
  note_pvc_same: 同一命名空间里有 PVC 也在等待
  why_pod_not_same: 至今没有为它找到节点；列表看不出原因。同一命名空间的 PVC {claim} 也在等待：如果该 Pod 使用它，先查这个 PVC。
  why_no_node: 文本中没有一个节点是 Ready，而只有 Ready 的节点才接受新 Pod。
  why_pod_not_scheduler: 至今没有为它找到节点；列表看不出原因。调度器会把原因写进该 Pod 的事件：资源不足、污点、标签或 PVC。如果没有这样的事件，可能是调度器没有运行，或 Pod 指定了别的调度器。
  title_pods_pending: '{n} 个 Pod 处于 Pending：集群没有任何节点'
  title_still_pending: '{name} 一直处于 Pending'
  title_pods_still: '{n} 个 Pod 一直处于 Pending（{which}）'
  fix_join_node: 把节点加入集群。如果只有一台机器，也要在其上启动 kubelet 或 agent。
  fix_fix_problem: 查看该 Pod 的 FailedScheduling 事件，并解决其中指出的问题。
  shows_node_joined: 是否有节点加入，或有证书请求等待批准
  shows_scheduler_reason: 调度器给出的原因，见 Events
  shows_any_node: 是否有节点为 Ready
  shows_scheduler_running: 仅在没有事件时：调度器是否在运行
  dns_has_no_node: DNS Pod 没有可用的节点
  title_all_tainted: '{name} 处于 Pending，而每个节点都带有污点'
  why_all_tainted: Pod 只能调度到它能容忍其污点的节点上，而 {node} 带有 {taint}。
  fix_all_tainted: 先查明设置该污点的原因，然后移除污点、为 Pod 添加容忍度，或添加没有该污点的节点。
  note_taint: 该污点
