short_why:
  why: [2]
brief:
  title_removed: [Removed from the etcd cluster, 已被移出 etcd 集群]
  title_cannot_join: [Cannot join the etcd cluster, 无法加入 etcd 集群]
en:
  summary: An etcd member cannot join the cluster.
  title_removed_etcd: '{who} was removed from the etcd cluster but is still trying to start'
  title_cannot_join: '{who} cannot join the etcd cluster'
  why: The log shows "{said}". The member's data directory or --initial-cluster flags do not match the cluster, usually because it was replaced, restored, or added without being registered.
  fix: Compare the member's flags with `etcdctl member list` on a healthy member, and check that the others have quorum.
  last_resort_run_kubeadm: If they do, run `kubeadm reset` on the node, which erases this member's data, and rejoin it as a control-plane node.
  last_resort_replace_member: 'If they do, replace the member as your distribution documents: it must be registered with `etcdctl member add`, and start without its old data and with `--initial-cluster-state=existing`.'
  shows_healthy_member: a healthy member to run etcdctl on
  shows_member_flags: the member's flags, and any leftover data
zh:
  summary: 某个 etcd 成员无法加入集群。
  title_removed_etcd: '{who} 已被移出 etcd 集群，却仍在启动'
  title_cannot_join: '{who} 无法加入其他 etcd 成员'
  why: 日志：“{said}”。它的数据目录或 --initial-cluster 参数与集群不符，通常是因为成员曾被替换、从备份恢复，或添加时没有登记。
  fix: 把该成员的参数与健康成员上 `etcdctl member list` 的输出对比，并确认其余成员满足法定人数。
  last_resort_run_kubeadm: 如果满足，在该节点上执行 `kubeadm reset`（会清除该成员的数据），再作为控制平面节点重新加入。
  last_resort_replace_member: 如果满足，按所用发行版的文档替换该成员：它需要用 `etcdctl member add` 登记，不带旧数据，并以 `--initial-cluster-state=existing` 启动。
  shows_healthy_member: 可执行 etcdctl 的健康成员
  shows_member_flags: 它的启动参数，以及是否有旧数据
guesses: [why]
