short_why:
  why_scheduler_sets: [2]
brief:
  title: [No scheduler picks it up, 没有调度器处理]
en:
  summary: A pod is Pending, and no scheduler has picked it up.
  note_pending_no: Pending, with no node, conditions or events
  note_requested_scheduler: the requested scheduler
  why_pod_specifies: The pod specifies the scheduler {own}, so the default scheduler ignores it. Either that scheduler is not running, or the name is misspelt.
  fix_install_restart: Install or restart that scheduler, or remove schedulerName from the pod template.
  why_scheduler_sets: A scheduler sets the PodScheduled condition on every pod it processes, even when no node fits. This pod has no PodScheduled condition, so kube-scheduler is down, has no leader, or cannot reach the API server.
  fix_check_kube: Check the kube-scheduler pods and their lease.
  title_pending_no: '{name} is Pending: no scheduler has picked it up'
  title_pods_pending: '{n} pods of {workload} are Pending: no scheduler has picked them up'
  shows_scheduler_running: whether a scheduler is running and renewing its lease every few seconds
  shows_pod_events: whether the pod has events now
zh:
  summary: Pod 处于 Pending，却没有调度器处理过它。
  note_pending_no: Pending，没有节点，也没有任何状况或事件
  note_requested_scheduler: 它指定的调度器
  why_pod_specifies: 它指定了调度器 {own}，默认调度器不会处理这样的 Pod。要么该调度器没有运行，要么名称写错了。
  fix_install_restart: 安装或重启该调度器，或从 Pod 模板中去掉 schedulerName。
  why_scheduler_sets: 调度器只要处理过 Pod，就会设置 PodScheduled 状况，即使没有合适的节点。该 Pod 没有 PodScheduled 状况，说明 kube-scheduler 已停止、没有领导者，或连不上 API Server。
  fix_check_kube: 检查 kube-scheduler 的 Pod 及其租约。
  title_pending_no: '{name} 处于 Pending：没有调度器处理过它'
  title_pods_pending: '{workload} 的 {n} 个 Pod 处于 Pending：没有调度器处理过它们'
  shows_scheduler_running: 租约是否每隔几秒续订一次，是否有调度器在运行？
  shows_pod_events: 现在是否有事件了
guesses: [why_scheduler_sets]
