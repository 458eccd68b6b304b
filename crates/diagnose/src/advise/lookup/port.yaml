en:
  why: '{name} is already listening on port {port} of the host.'
  why_pod: '{name} is listening on port {port} of the host, which a pod with hostNetwork shares.'
  fix: 'Move one of the two programs from {port} to a free port, or stop {name} if nothing needs it.'
  note: 'the process that holds the port'
zh:
  why: '主机上的 {name} 已在监听 {port} 端口。'
  why_pod: '主机上的 {name} 正在监听 {port} 端口，而使用 hostNetwork 的 Pod 与主机共用端口。'
  fix: '把其中一个程序从 {port} 改到空闲端口；如果不再需要 {name}，也可以停止它。'
  note: '占用该端口的进程'
