brief:
  title: [etcd is full, etcd 已满]
en:
  summary: etcd has reached its size limit and is rejecting writes.
  note: a rejected write
  title: etcd is full and is rejecting writes (NOSPACE)
  why: The database has reached --quota-backend-bytes (2 GiB by default), so etcd rejects writes until the alarm is disarmed. Reads still work. Space freed inside the file counts towards the quota until the database is defragmented.
  fix: 'Compact the history, defragment one member at a time (the leader last), then run `etcdctl alarm disarm`. Find out what is filling the database: usually events, custom resources or Helm release Secrets.'
  shows_each_member: each member's database size, and the alarms
  shows_kinds_most: which kinds have the most objects
  renewing_lease_write: renewing a lease is a write, and etcd is rejecting writes
zh:
  summary: etcd 数据库达到大小上限，不再接受写入。
  note: 写入被拒绝
  title: etcd 空间已满：不再接受写入（NOSPACE）
  why: 数据库达到了 --quota-backend-bytes（默认 2 GiB），etcd 会拒绝写入，直到解除告警。读取不受影响。文件内部释放的空间在碎片整理之前仍计入大小。
  fix: 先压缩历史版本，再逐个成员做碎片整理（领导者最后），然后执行 `etcdctl alarm disarm`。查明是什么占满了它：通常是事件、自定义资源或 Helm release 的 Secret。
  shows_each_member: 各成员的数据库大小，以及告警
  shows_kinds_most: 哪些资源的对象最多
  renewing_lease_write: 续约是写操作，而 etcd 拒绝写入
