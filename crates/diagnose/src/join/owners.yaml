en:
  waits_for_pods: the {kind} is waiting for these pods
  selects_pods: the Service selects these pods
  owns_object: '{kind} {name} owns the failing object'
  pods_of_job: these are the Job's pods
  budget_covers_pods: the budget covers these pods, and they are not ready
  operator_runs_pods: the operator {operator} runs these pods
  pods_not_created: its pods cannot be created
zh:
  waits_for_pods: 该 {kind} 正在等待这些 Pod
  selects_pods: 该 Service 选择的正是这些 Pod
  owns_object: 出故障的对象属于 {kind} {name}
  pods_of_job: 这些是该 Job 的 Pod
  budget_covers_pods: 它保护的正是这些 Pod，而它们未就绪
  operator_runs_pods: 这些 Pod 由 operator {operator} 管理
  pods_not_created: 它的 Pod 无法创建
