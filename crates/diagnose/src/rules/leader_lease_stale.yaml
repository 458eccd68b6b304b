brief:
  title: [No leader, 没有领导者]
en:
  summary: 'The scheduler or controller manager has no leader: its lease has expired.'
  why_new_pods: New pods stay Pending with no events; running pods are unaffected.
  why_workloads_not: Workloads are not reconciled or scaled, endpoints are not updated, and pods on lost nodes are not replaced.
  why_leader_normally: The leader normally renews the lease every 2 seconds, but this lease is {age} behind the others in the same output. No replica is the leader.
  title: '{name} has no leader: its lease was last renewed {age} ago'
  fix: Read the logs of the {name} pods to see why none acquires the lease, and check that they can reach the API server.
  shows_replicas_running: are the replicas running?
  shows_replicas_waiting: what the replicas are waiting for
  note_last_renewed: last renewed
  note_another_lease: another lease in the same output
zh:
  summary: 调度器或控制器管理器没有领导者：租约已过期。
  why_new_pods: 新 Pod 会一直处于 Pending 且没有任何事件；运行中的 Pod 不受影响。
  why_workloads_not: 工作负载不再调谐和扩缩，端点不再更新，失联节点上的 Pod 也不会重建。
  why_leader_normally: 领导者通常每 2 秒续约一次，而这里比同一输出中的其他租约落后 {age}。没有任何副本在担任领导者。
  title: '{name} 没有领导者：租约上次续期在 {age}之前'
  fix: 查明为何没有 {name} Pod 担任领导者：查看日志，并确认它们能连上 API Server。
  shows_replicas_running: 各副本在运行吗？
  shows_replicas_waiting: 它们在等待什么
  note_last_renewed: 上次续约
  note_another_lease: 同一输出中的另一个租约
