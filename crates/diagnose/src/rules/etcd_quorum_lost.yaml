brief:
  title: [Quorum lost, 失去法定人数]
en:
  summary: Too few etcd members are up to form a quorum.
  because_api_server: an API server cannot start while etcd has no leader
  because_etcd_cannot: etcd cannot commit writes without quorum
  because_leases_cannot: leases cannot be renewed while etcd cannot write
  title: 'etcd may have lost quorum: {alive} of {members} members up, {needed} needed'
  why: Without quorum, etcd rejects all writes, so nothing in the cluster can be changed. This list may have been taken just before quorum was lost, or the pod statuses may be stale.
  fix: Restore the members one at a time, starting with the one that has the newest data.
  last_resort: Restore from a snapshot only if quorum cannot be recovered.
  shows_api_server: whether the API server can reach etcd
  shows_members_nodes: the members and their nodes
zh:
  summary: 存活的 etcd 成员不足法定人数。
  because_api_server: etcd 没有领导者时，API Server 无法启动
  because_etcd_cannot: 达不到法定人数，etcd 无法完成任何写入
  because_leases_cannot: etcd 无法写入时，任何租约都无法续期
  title: etcd 可能已失去法定人数：{members} 个成员只存活 {alive} 个，需要 {needed} 个
  why: 失去法定人数后，etcd 会拒绝一切写入，集群无法做任何更改。这份列表可能是在此之前获取的，也可能是 Pod 状态滞后。
  fix: 逐个恢复成员，先恢复数据最新的那个。
  last_resort: 只有在无法恢复法定人数时，才从快照恢复。
  shows_api_server: API Server 能连上 etcd 吗？
  shows_members_nodes: 各成员及其所在节点
guesses: [title]
