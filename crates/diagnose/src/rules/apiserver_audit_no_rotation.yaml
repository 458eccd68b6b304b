brief:
  title: [Audit logs are not rotated, 审计日志未轮转]
en:
  summary: Audit logs are never deleted.
  title: Audit logs are never deleted and can fill the disk
  why: When {path} reaches its size limit, it is rotated and the old file is kept. If etcd shares the disk, etcd stops once the disk is full.
  fix: Set `--audit-log-maxage=30 --audit-log-maxbackup=10 --audit-log-maxsize=100`, or the values your retention policy requires.
  note: an audit log without `--audit-log-maxage` and `--audit-log-maxbackup`
zh:
  summary: 审计日志从不删除。
  title: 审计日志从不删除，可能写满磁盘
  why: '{path} 写满后轮转，旧文件全部保留。如果 etcd 也使用该磁盘，磁盘写满后 etcd 会停止。'
  fix: 设置 `--audit-log-maxage=30 --audit-log-maxbackup=10 --audit-log-maxsize=100`，或按留存要求取值。
  note: 设置了审计日志，但没有 `--audit-log-maxage` 和 `--audit-log-maxbackup`
