short_why:
  why_check_probes: [2]
  why_kubectl_get: [1, 2]
brief:
  title_kubectl_get: [Obsolete health check, 健康检查已过时]
  title_not_responding: [Not responding, 无响应]
en:
  summary: kubectl get cs shows running components as Unhealthy.
  note_check_used: the check used the old HTTP port
  title_kubectl_get: '`kubectl get cs` shows Unhealthy, but the check is obsolete'
  why_check_probes: The check probes the old HTTP ports 10251 and 10252 on the API server's host. The scheduler and controller manager now serve TLS on 10259 and 10257, so a refused connection says nothing about their health. The command has been deprecated since 1.19.
  fix_no_action: No action is needed. Check the leases or the pods instead.
  shows_lease_renewed: a lease renewed in the last few seconds means the component is running
  shows_api_server: the API server's own health checks
  title_not_responding: '{down} is not responding on the API server''s host'
  why_kubectl_get: '`kubectl get cs` probes the old HTTP ports 10251 and 10252. The other component responds, so either {down} is not running on that host, or only {down} was started with `--port=0`.'
  fix_check_component: Check that the component is running, and read its log.
  shows_component_running: whether the component is running there
zh:
  summary: kubectl get cs 把正常的组件显示为 Unhealthy。
  note_check_used: 访问的是旧的明文端口
  title_kubectl_get: '`kubectl get cs` 显示 Unhealthy，但该检查已过时'
  why_check_probes: 它访问的是 API Server 本机上旧的明文端口 10251 和 10252。调度器和控制器管理器使用 TLS 端口 10259 和 10257，连接被拒绝与它们的状态无关。该命令自 1.19 起已弃用。
  fix_no_action: 无须修复。请改看 Lease 或 Pod。
  shows_lease_renewed: 如果几秒前刚续约，说明该组件在运行
  shows_api_server: API Server 自身的健康检查
  title_not_responding: '{down} 在 API Server 所在主机上没有应答'
  why_kubectl_get: '`kubectl get cs` 访问的是旧的明文端口 10251 和 10252。另一个组件在那里有应答，所以 {down} 没有在该主机上运行，或只有它启动时带了 `--port=0`。'
  fix_check_component: 查看它是否在运行，并查看它的日志。
  shows_component_running: 它在那里运行吗？
guesses: [why_kubectl_get]
