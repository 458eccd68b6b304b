short_why:
  why_node_no: [1]
  why_nothing_listening: [1]
  why_probe_gets_application: [1]
  why_probe_gets_usually: [1]
  why_probe_timed: [1]
en:
  why_probe_gets_application: 'The probe gets a 404: the application does not serve that path.'
  why_probe_gets_requires: 'The probe gets a {code}: its path requires authentication.'
  why_probe_gets_usually: 'The probe gets a 400, usually because it sends HTTP to an HTTPS port. In that case it needs `scheme: HTTPS`.'
  why_application_running: The application is running but reports itself unhealthy ({code}), often because a dependency is down.
  why_nothing_listening: 'Nothing is listening on the probe''s port: the application is still starting, uses a different port, or listens only on localhost.'
  why_probe_timed: 'The probe timed out (the default timeout is 1 s): the application may be still starting, starved of CPU, or hung.'
  why_node_no: The node has no route to the pod. Check that node's pod network, not the application.
  why_event_shows: The event shows the probe's result.
  fix_correct_probe: Correct the probe's `path`, and its port if the pod runs several servers. The response status must be between 200 and 399.
  fix_use_path: Use a path that needs no authentication, or send credentials in `httpHeaders`. A `tcpSocket` probe only checks that the port is open.
  fix_set_scheme: 'Set `scheme: HTTPS` in the probe if the port uses HTTPS. Otherwise, check which header or host name the application expects.'
  fix_find_failing: Find the failing check in the application's log. A liveness probe should not check dependencies because a restart cannot fix them.
  fix_fix_pod: Fix the pod network on that node.
zh:
  why_probe_gets_application: 探针得到 404：程序不提供该路径。
  why_probe_gets_requires: 探针得到 {code}：该路径需要认证。
  why_probe_gets_usually: '探针得到 400：通常是向 HTTPS 端口发送了 HTTP 请求。这种情况下需要设置 `scheme: HTTPS`。'
  why_application_running: 程序在运行，但报告自身不健康（{code}），往往是它依赖的服务不可用。
  why_nothing_listening: 该端口没有进程监听：程序仍在启动、监听了其他端口，或只监听 localhost。
  why_probe_timed: 探针超时（默认 1 秒）：程序可能仍在启动、CPU 不足或已卡死。
  why_node_no: 节点没有到该 Pod 的路由。应检查该节点的 Pod 网络，而不是程序。
  why_event_shows: 事件中有探针得到的结果。
  fix_correct_probe: 修正探针的 `path`；如果 Pod 中运行着多个服务，也要修正端口。响应状态码必须在 200 到 399 之间。
  fix_use_path: 让探针请求一个无需认证的路径，或在 `httpHeaders` 中发送认证信息。`tcpSocket` 探针只检查端口是否打开。
  fix_set_scheme: '如果该端口使用 HTTPS，在探针中设置 `scheme: HTTPS`；否则查看程序要求的请求头或主机名。'
  fix_find_failing: 在程序日志中查看哪项检查失败。存活探针不应检查其他服务：重启并不能让它们恢复。
  fix_fix_pod: 修复该节点的 Pod 网络。
guesses: [why_probe_gets_usually, why_application_running, why_nothing_listening, why_probe_timed]
