short_why:
  why: [3, 4]
brief:
  title: [etcd is unhealthy, etcd 不健康]
en:
  summary: etcdctl reports an unhealthy etcd member.
  title: etcd at {at} is unhealthy
  why: etcdctl reports "{said}". The health check reads a key through each member. "Connection refused" means etcd is not running there. "Deadline exceeded" means the member is unreachable, has no quorum or has a stalled disk. If every member fails, quorum is probably lost.
  fix: Read that member's log. Do not remove a member until you have confirmed that the others have quorum without it.
  shows: whether the member is running, and any errors in its log
  nothing_stored_without: nothing can be stored without a healthy etcd
zh:
  summary: etcdctl 显示某个 etcd 成员不健康。
  title: '{at} 上的 etcd 不健康'
  why: etcdctl 报告：“{said}”。健康检查会通过每个成员读取一个键。“Connection refused”表示那里没有运行 etcd。“Deadline exceeded”表示该成员不可达、没有法定人数或磁盘卡住。如果所有成员都失败，很可能已失去法定人数。
  fix: 查看该成员的日志。在确认其余成员仍满足法定人数之前，不要移除任何成员。
  shows: 它在运行吗？日志中有错误吗？
  nothing_stored_without: 没有健康的 etcd 就无法保存任何数据
