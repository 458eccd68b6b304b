en:
  summary: A kube-scheduler pod is not ready.
  why_no_other: No other scheduler is ready, so new pods stay Pending.
  why_only_leader: Only the leader is active, and {left} other ‹scheduler is|schedulers are› ready to take over, so new pods are still scheduled.
zh:
  summary: 某个 kube-scheduler Pod 未就绪。
  why_no_other: 没有其他就绪的实例：新 Pod 会一直处于 Pending。
  why_only_leader: 只有领导者在工作，另有 {left} 个就绪、可以接替：新 Pod 仍能得到调度。
