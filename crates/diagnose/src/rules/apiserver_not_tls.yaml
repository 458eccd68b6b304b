short_why:
  why: [2]
brief:
  title: [Does not serve TLS, 未提供 TLS]
en:
  summary: The address in the kubeconfig does not serve TLS.
  shows: the `Server` header identifies what is responding
  title: '{at} does not serve TLS'
  why: kubectl sent an HTTPS request and received a plain-text response. The port probably belongs to a proxy, a stats page or a load balancer in HTTP mode rather than the API server.
  fix: Set the API server's port (6443 by default) in the kubeconfig. A load balancer in front of it must forward TCP, not HTTP.
zh:
  summary: kubeconfig 中的地址没有使用 TLS。
  shows: 是哪个程序在应答：看 `Server` 响应头
  title: '{at} 没有使用 TLS'
  why: kubectl 用 HTTPS 请求，收到的却是明文。该端口很可能属于代理、统计页面或 HTTP 模式的负载均衡器，而不是 API Server。
  fix: 在 kubeconfig 中填 API Server 的端口（默认 6443）。它前面的负载均衡必须转发 TCP，而不是 HTTP。
guesses: [why]
