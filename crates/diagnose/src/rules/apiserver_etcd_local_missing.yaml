brief:
  title: [No local etcd, 本机没有 etcd]
en:
  summary: An API server is failing because its node has no etcd.
  note_command_lists: its command lists only the local etcd
  note_command_lists_name: the command of {name} lists only the local etcd
  note_failing_api: the failing API server
  note_no_etcd: no etcd pod on {node} in this list
  title: The API server on {node} has no etcd at {address}
  why: The API servers run with `--etcd-servers={value}`, so each uses only its local etcd. {node} has none, so its API server is crash-looping.
  fix: Restore etcd on {node}. The API server then recovers automatically.
  shows: '"connection refused" for {address} confirms the cause'
  api_server_cannot: the API server cannot start without etcd
zh:
  summary: API Server 失败，因为所在节点没有 etcd。
  note_command_lists: 它的命令：只连接本地 etcd
  note_command_lists_name: '{name} 的命令：只连接本地 etcd'
  note_failing_api: 失败的 API Server
  note_no_etcd: 此列表中 {node} 上没有 etcd Pod
  title: '{node} 上的 API Server 在 {address} 找不到 etcd'
  why: 这个集群的 API Server 以 `--etcd-servers={value}` 运行：各自只连接本节点的 etcd。{node} 上没有 etcd，所以 API Server 反复退出。
  fix: 恢复 {node} 上的 etcd；之后 API Server 会自行启动。
  shows: 若看到连接 {address} 被拒绝，即可确认
  api_server_cannot: 没有 etcd，API Server 无法启动
