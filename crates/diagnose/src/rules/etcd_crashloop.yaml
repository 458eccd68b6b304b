en:
  summary: An etcd pod is not ready.
  why_only_etcd: This is the only etcd member, so all writes fail.
  why_members_up: '{alive} of {members} members are up and quorum requires {needed}, so etcd still accepts writes.'
  why_only_members: Only {alive} ‹member is|members are› up out of {members}, and quorum requires {needed}, so writes may fail.
  fix: The disk holding /var/lib/etcd is full. Free up space (old images, logs, backups), but never delete etcd's own files. etcd then restarts automatically.
  why_common_cause: A common cause is a full disk under /var/lib/etcd.
  shows: whether the disk is full
  api_server_node: the API server on that node uses this etcd member
  why_perhaps_only: The text shows no other etcd member. If there is none, all writes fail.
zh:
  summary: 某个 etcd Pod 未就绪。
  why_only_etcd: 这是唯一的 etcd 成员，因此所有写入都会失败。
  why_members_up: '{members} 个成员中有 {alive} 个存活，法定人数为 {needed} 个，所以 etcd 仍可写入。'
  why_only_members: '{members} 个成员中只剩 {alive} 个存活，而法定人数为 {needed} 个，因此写入可能失败。'
  fix: /var/lib/etcd 所在的磁盘已满。清理该磁盘（旧镜像、日志、备份），切勿删除 etcd 自身的文件；之后它会自行启动。
  why_common_cause: 常见原因是 /var/lib/etcd 所在的磁盘已满。
  shows: 它的磁盘满了吗？
  api_server_node: 该节点的 API Server 使用这个 etcd 成员
  why_perhaps_only: 文本中没有其他 etcd 成员。如果确实只有这一个，所有写入都会失败。
