short_why:
  why: [3]
brief:
  title: [Cannot connect to etcd, 无法连接 etcd]
en:
  summary: An API server cannot connect to its etcd.
  title: '{who} cannot connect to etcd'
  why: The log shows "{said}". An API server cannot start or serve requests without etcd. `connection refused` means etcd is not listening there, a timeout points to the network or a hung member, and `bad certificate` points to the client certificate.
  fix: Restore etcd at the address in that log line. The API server then recovers automatically.
  shows_member_running: whether a member is running there, and which members the API server uses
  shows_etcd_members: the etcd members, queried through another API server
zh:
  summary: API Server 连不上它的 etcd。
  title: '{who} 连不上 etcd'
  why: 日志：“{said}”。没有 etcd，API Server 无法启动，也无法应答。`connection refused`：那里没有 etcd 在监听；超时：网络不通或成员卡住；`bad certificate`：客户端证书有问题。
  fix: 先修复该行地址上的 etcd；API Server 随后会自行启动。
  shows_member_running: 那里有成员在运行吗？API Server 用的是哪些？
  shows_etcd_members: 通过其他 API Server 查看各成员
