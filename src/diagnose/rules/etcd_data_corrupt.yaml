en:
  summary: An etcd member's data is corrupt.
  title: The data of {who} is corrupt
  why: The log shows "{said}". The usual causes are a power failure during a write, a disk that acknowledges writes too early, or a data directory restored from a different point in time. The cluster's data is safe as long as a majority of members are healthy.
  fix: Back up the member's data directory, usually /var/lib/etcd, and check that a majority of members are healthy.
  last_resort_run_kubeadm: 'If they are, run `kubeadm reset` on that node and rejoin it as a control-plane node. Do not just empty the directory: the member may then start a new, empty cluster. Without a healthy majority, restore a snapshot; changes made since the snapshot are lost.'
  last_resort_replace_member: If they are, replace the member as your distribution documents. Without a healthy majority, restore a snapshot; changes made since the snapshot are lost.
  shows_other_members: which other members are ready
  shows_disk_reports: whether the disk reports errors
  log_reports_unreadable: the log reports unreadable data
zh:
  summary: 某个 etcd 成员的数据已损坏。
  title: '{who} 的数据已损坏'
  why: 日志：“{said}”。常见原因：写入时断电、磁盘过早确认写入，或恢复了其他时间的数据目录。只要多数成员正常，集群数据就是安全的。
  fix: 备份该成员的数据目录（通常是 /var/lib/etcd），并确认多数成员健康。
  last_resort_run_kubeadm: 如果是，在该节点上执行 `kubeadm reset`，再作为控制平面节点重新加入。不要只清空目录：该成员可能因此启动一个新的空集群。如果健康成员不足多数，则从快照恢复；快照之后的更改会丢失。
  last_resort_replace_member: 如果是，按所用发行版的文档替换该成员。如果健康成员不足多数，则从快照恢复；快照之后的更改会丢失。
  shows_other_members: 其他哪些成员就绪
  shows_disk_reports: 磁盘是否报错
  log_reports_unreadable: 日志显示数据无法读取
