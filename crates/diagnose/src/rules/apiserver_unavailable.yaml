brief:
  title: [No API server is ready, 没有就绪的 API Server]
en:
  summary: 'The API returns 503: no backend is ready.'
  shows_each_control: 'on each control-plane node: whether the API server responds, and which check fails'
  shows_both_running: whether both are running there
  title: 'The API returns 503: no API server is ready at this address'
  why: A load balancer returns 503 when no API server passes its health check. An API server also returns 503 while starting or shutting down. This kubectl error does not include the address.
  fix: Test each API server directly, bypassing the load balancer. If one responds, fix the load balancer's health check or backends. If none does, find out why they are down.
zh:
  summary: API 返回 503：后端没有就绪的实例。
  shows_each_control: 在每个控制平面节点上执行：该 API Server 是否应答，哪一项检查失败？
  shows_both_running: 两者在那里是否在运行？
  title: API 返回 503：该地址后面没有就绪的 API Server
  why: 负载均衡在所有 API Server 都未通过健康检查时返回 503。API Server 在启动或关闭期间也会返回 503。此处 kubectl 没有打印地址。
  fix: 绕过负载均衡，逐个访问 API Server。若有一个应答，就修正负载均衡的健康检查或后端列表；若都不应答，再查明它们为何没有运行。
