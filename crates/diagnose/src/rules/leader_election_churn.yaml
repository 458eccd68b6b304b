short_why:
  why_leader_cannot: [2]
brief:
  title: [Keeps restarting, 反复重启]
  title_leader_election: [Leader election lost, 失去领导者身份]
  title_over: [Restarted earlier, 曾经重启]
en:
  summary: The controller manager and scheduler keep restarting.
  note_highest_restart: the highest restart count
  note_similar_restart: a similar restart count
  note_far_fewer: far fewer restarts
  note_also_uses: also uses leader election
  title_pods_use_each: 'Pods that use leader election keep restarting: {most} times each in {days} ‹day|days›'
  title_pods_use_least: 'Pods that use leader election keep restarting: {least} to {most} times in {days} ‹day|days›'
  fix_measure_etcd: Measure etcd disk latency and API server response times on the etcd nodes. etcd needs a dedicated disk with fast fsync.
  shows_look_leaderelection: look for "leaderelection lost" in the last line
  shows_how_often: how often the leader changed (leaseTransitions)
  log_shows_reason: its log shows this as the reason it exited
  renews_lease_through: it renews its lease through the same API server
  title_leader_election: 'Leader election lost: {who} could not renew the lease and exited'
  fix_check_etcd: Check etcd and API server latency at that time. An isolated exit during an upgrade or reboot needs no action.
  why_leader_cannot: A leader that cannot renew its lease in time (10 seconds by default) exits to avoid having two leaders. Renewals go through the API server to etcd, so one of those was slow or unreachable.
  why_pods_exit_most: These pods exit when they cannot renew their lease in time, usually because etcd or the API server is slow. Most restarts are on nodes that run etcd. Restart counts are cumulative, so check the log to see whether this is still happening.
  why_pods_exit: These pods exit when they cannot renew their lease in time, usually because etcd or the API server is slow. Restart counts are cumulative, so check the log to see whether this is still happening.
  title_over: 'Pods that use leader election restarted up to {most} times, most recently {days} days ago'
  fix_over: If the restarts begin again, check the latency of etcd.
zh:
  summary: 控制器管理器和调度器反复重启。
  note_highest_restart: 重启次数最多
  note_similar_restart: 重启同样频繁
  note_far_fewer: 少得多
  note_also_uses: 同样通过 API 选举领导者
  title_pods_use_each: 参与领导者选举的 Pod 反复重启：{days} 天内各 {most} 次
  title_pods_use_least: 参与领导者选举的 Pod 反复重启：{days} 天内 {least} 至 {most} 次
  fix_measure_etcd: 在运行 etcd 的节点上测量磁盘延迟与 API Server 的响应时间。etcd 需要独占且 fsync 延迟低的磁盘。
  shows_look_leaderelection: 查看最后一行是否有 "leaderelection lost"
  shows_how_often: 领导者变更的次数（leaseTransitions）
  log_shows_reason: 它的日志说明正是因此退出
  renews_lease_through: 它通过同一个 API Server 续约
  title_leader_election: 领导者租约丢失：{who} 未能续约而退出
  fix_check_etcd: 查看当时 etcd 与 API Server 的延迟。升级或重启期间偶发的一次退出无须处理。
  why_leader_cannot: 领导者若不能及时续约（默认 10 秒）就会退出，以免同时出现两个领导者。续约经 API Server 写入 etcd，说明其中之一响应缓慢或无法访问。
  why_pods_exit_most: 它们在无法按时续约时退出，通常是因为 etcd 或 API Server 响应慢。多数重启发生在运行 etcd 的节点上。重启次数是整个生命周期的累计；是否仍在发生，要看日志。
  why_pods_exit: 它们在无法按时续约时退出，通常是因为 etcd 或 API Server 响应慢。重启次数是整个生命周期的累计；是否仍在发生，要看日志。
  title_over: '参与领导者选举的 Pod 最多重启过 {most} 次，最近一次在 {days} 天前'
  fix_over: 如果再次开始重启，请检查 etcd 的延迟。
