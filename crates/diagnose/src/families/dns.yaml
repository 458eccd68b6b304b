en:
  cluster_dns_pod: this is a cluster DNS pod
  log_shows_failed: its log shows failed DNS lookups
  running_but_returns: it is running but returns 503, probably because it cannot reach a dependency without DNS
  applications_cannot_reach: applications cannot reach services by name without DNS; if the pod is still not ready once DNS works, diagnose it separately
zh:
  cluster_dns_pod: 它是集群 DNS 的 Pod
  log_shows_failed: 它自己的日志表明域名解析失败
  running_but_returns: 它在运行但返回 503，很可能是因为没有 DNS，无法访问依赖的服务
  applications_cannot_reach: 没有 DNS，程序无法按名称访问服务；如果 DNS 恢复后仍未就绪，再单独检查它
guesses: [running_but_returns]
