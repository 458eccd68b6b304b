brief:
  title: []
  title_terminating: [Stuck in Terminating, 卡在 Terminating]
en:
  summary: A pod is stuck in Terminating.
  shows_deletion_time: the deletion time and any finalizers
  shows_pod_node: whether the pod's node is Ready
  shows_kubelet_waiting: what the kubelet is waiting for
  title_name: '{name} has'
  title_pods: '{n} pods of {workload} have'
  title_terminating_least: '{who} been Terminating for at least {age}'
  why: Deletion outlasts the grace period (30 s by default) when the kubelet is unresponsive, a container cannot be stopped, a volume cannot be unmounted, or a finalizer is pending. The replacement pod may be waiting for the volume.
  fix: Check the pod's node and finalizers first.
  last_resort: '`kubectl delete pod --force` only removes the API object. Use it only after confirming that the node is off, or two pods may write to the same volume.'
  note_being_deleted: being deleted
  note_minutes_ago: '{age} ago, the pod was replaced or due for deletion, or all other pods here restarted'
zh:
  summary: Pod 一直处于 Terminating。
  shows_deletion_time: 从何时开始，以及它的 finalizer
  shows_pod_node: 所在节点是否 Ready
  shows_kubelet_waiting: kubelet 在等待什么
  title_name: '{name} '
  title_pods: '{workload} 的 {n} 个 Pod '
  title_terminating_least: '{who}处于 Terminating 至少 {age}'
  why: 删除超过宽限期（默认 30 秒）的原因可能是 kubelet 没有响应、容器无法停止、卷无法卸载，或 finalizer 在等待。在此期间，替代的 Pod 可能在等待它的卷。
  fix: 先检查所在节点和 finalizer。
  last_resort: '`kubectl delete pod --force` 只是删除 API 对象：只有确认节点已关机才使用，否则可能有两个 Pod 同时写入一个卷。'
  note_being_deleted: 正在删除
  note_minutes_ago: '{age}前它被替换、删除本应完成，或这里的其他 Pod 都已重启'
