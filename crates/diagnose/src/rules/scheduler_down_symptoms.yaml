short_why:
  why_scheduler_sets: [2]
brief:
  title: [No scheduler picks it up, 没有调度器处理]
  title_claim_missing: [ResourceClaim is missing, 缺少 ResourceClaim]
  title_claim_unknown: [May lack its ResourceClaim, 可能缺少 ResourceClaim]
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
  shows_what_holds: '`schedulerName` and `resourceClaims`, which can hold the pod back'
  note_claim: the claim that the pod needs
  note_scheduler_works: a scheduler is running
  why_unknown: Either the pod names another scheduler or a missing ResourceClaim, or kube-scheduler is not working.
  why_held_back: A scheduler is running, so the pod probably names another scheduler or a missing ResourceClaim.
  why_scheduler_stalls: A scheduler has started, but it may have lost its connection to the API server or its permissions.
  fix_read_scheduler_log: Read the log of kube-scheduler, and check that its lease is renewed every few seconds.
  fix_check_spec: Check `schedulerName` and `resourceClaims` in the pod's spec. If they are correct, check kube-scheduler.
  title_claim_missing: '{name} is Pending: its ResourceClaim {claim} does not exist'
  title_claim_unknown: '{name} is Pending: it may be waiting for ResourceClaim {claim}'
  why_claim: The scheduler ignores a pod until all its ResourceClaims exist, and records no event.
  fix_create_claim: Create ResourceClaim {claim} in the pod's namespace, or correct `resourceClaimName`.
  fix_check_claim: Check that ResourceClaim {claim} exists in the pod's namespace. If it does, check kube-scheduler.
  shows_claim: whether {claim} exists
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
  shows_what_holds: '`schedulerName` 和 `resourceClaims`，它们可能使 Pod 无法调度'
  note_claim: 该 Pod 需要的 ResourceClaim
  note_scheduler_works: 有调度器在运行
  why_unknown: 要么该 Pod 指定了其他调度器或不存在的 ResourceClaim，要么 kube-scheduler 没有正常工作。
  why_held_back: 有调度器在运行，因此该 Pod 很可能指定了其他调度器或不存在的 ResourceClaim。
  why_scheduler_stalls: 调度器已启动，但可能连不上 API Server，或缺少权限。
  fix_read_scheduler_log: 查看 kube-scheduler 的日志，并确认它的租约每隔几秒续订一次。
  fix_check_spec: 检查该 Pod 的 `schedulerName` 和 `resourceClaims`。如果都正确，再检查 kube-scheduler。
  title_claim_missing: '{name} 处于 Pending：它的 ResourceClaim {claim} 不存在'
  title_claim_unknown: '{name} 处于 Pending：可能在等待 ResourceClaim {claim}'
  why_claim: 在 Pod 的所有 ResourceClaim 都存在之前，调度器不会处理它，也不记录事件。
  fix_create_claim: 在该 Pod 的命名空间中创建 ResourceClaim {claim}，或更正 `resourceClaimName`。
  fix_check_claim: 确认该 Pod 的命名空间中存在 ResourceClaim {claim}。如果存在，再检查 kube-scheduler。
  shows_claim: '{claim} 是否存在'
guesses: [why_scheduler_sets, why_unknown, why_held_back, why_scheduler_stalls, title_claim_unknown]
