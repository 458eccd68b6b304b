short_why:
  why_pod_ready: [2]
  why_text_lists: [2]
brief:
  title: [Too few ready pods, 就绪的 Pod 不足]
en:
  summary: A Deployment, StatefulSet or DaemonSet has fewer ready pods than desired.
  note_ready: '{ready} of {wanted} ready'
  shows_conditions_events: which condition is False, and any Warning event
  shows_pods_not: which pods are not ready, and on which nodes
  note_pod_all: 'its pod: all containers ready'
  why_pod_ready: A pod's READY column counts containers, but controllers use its Ready condition. A pod's Ready condition is False while the node is not reporting (its kubelet is unreachable or was restarted) or a readiness gate is unmet. Services also send no traffic to such a pod.
  fix_check_node: Check the node first, then the pod's conditions. If both are fine, kube-controller-manager may be lagging.
  shows_node_ready: whether its node is Ready
  shows_conditions_readiness: which condition or readiness gate is not True
  why_text_lists: 'The text lists every pod in the namespace: the workload''s existing pods are ready, and the rest were never created. Either new pods are being rejected (quota, Pod Security, a webhook), or the controller manager is not working.'
  fix_check_failedcreate: Check the FailedCreate events of the workload or its ReplicaSet. If there are none, check kube-controller-manager.
  shows_rejecting_pods: what is rejecting the pods, and why
  why_text_not: 'The text does not show the missing pods, so the cause is unknown: they may be Pending, crashing or failing their readiness probe.'
  why_list_pods: List the pods, then describe one that is not ready.
  title_pods_ready: '{resource} {name}: {ready} of {wanted} ‹pod is|pods are› ready'
  title_workloads_too: '{n} workloads have too few ready pods: {parts}'
zh:
  summary: Deployment、StatefulSet 或 DaemonSet 的就绪 Pod 少于期望。
  note_ready: 就绪 {ready}，期望 {wanted}
  shows_conditions_events: 哪个状况为 False，以及有无 Warning 事件
  shows_pods_not: 哪些 Pod 未就绪，在哪些节点上
  note_pod_all: 它的 Pod：所有容器均已就绪
  why_pod_ready: Pod 的 READY 列统计的是容器；控制器依据的是 Pod 的 Ready 状况。节点没有上报（kubelet 失联或刚重启）或就绪门控（readiness gate）未满足时，Pod 的 Ready 状况为 False。Service 也不会向这样的 Pod 发送流量。
  fix_check_node: 先检查节点，再看 Pod 的状况。如果两者都正常，可能是 kube-controller-manager 滞后。
  shows_node_ready: 它所在的节点是否为 Ready
  shows_conditions_readiness: 哪个状况或就绪门控不是 True
  why_text_lists: 文本中有该命名空间的所有 Pod：已有的都就绪，其余的根本没有创建。可能是创建 Pod 的请求被拒绝（配额、Pod 安全标准、Webhook），或控制器管理器没有工作。
  fix_check_failedcreate: 查看该工作负载或其 ReplicaSet 的 FailedCreate 事件；如果没有，检查 kube-controller-manager。
  shows_rejecting_pods: 是谁拒绝了 Pod，为什么
  why_text_not: 文本中没有缺少的 Pod，因此看不出原因：它们可能处于 Pending、崩溃，或就绪探针失败。
  why_list_pods: 列出 Pod，再查看其中一个未就绪的。
  title_pods_ready: '{resource} {name}：{wanted} 个 Pod 中有 {ready} 个就绪'
  title_workloads_too: '{n} 个工作负载缺少就绪的 Pod：{parts}'
