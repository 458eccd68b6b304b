brief:
  title: [Waiting for a new node, 正在等待新节点]
en:
  title: '{pod} is waiting for a new node'
  why: No existing node fits, and an autoscaler is adding one.
  fix: Wait a few minutes. If the pod is still Pending after ten, read the autoscaler's log.
  shows_new_node: whether the new node is Ready
zh:
  title: '{pod} 正在等待新节点'
  why: 现有节点都不合适，自动扩缩器正在添加节点。
  fix: 等待几分钟。如果十分钟后 Pod 仍为 Pending，查看自动扩缩器的日志。
  shows_new_node: 新节点是否已 Ready
