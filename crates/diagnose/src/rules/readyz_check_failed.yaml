short_why:
  why_api_server_reports: [3]
  why_program_answered: [2]
brief:
  title: [Health checks fail, 健康检查失败]
en:
  summary: An API server health check failed.
  note_failed: failed
  note_also_failed: also failed
  why_api_server_getting: 'The API server that responded is not getting timely responses from etcd, so its writes and most reads fail. Other API servers may be healthy: behind a load balancer, each request can reach a different one.'
  fix_check_api: Check that this API server's etcd members are running, have a leader and are not slowed by disk latency.
  why_api_server_shutting: The API server that responded is shutting down. If the restart was not planned, the kubelet probably triggered it after a failed liveness probe.
  fix_check_again_recurs: Check again in a minute. If this recurs, check that API server's log and restart count.
  why_api_server_reports: The API server reports that it is not ready, so load balancers and Services exclude it. Startup checks normally pass within seconds. A check that keeps failing is waiting for a dependency such as etcd, a certificate or an aggregated API.
  fix_check_again_still: Check again in a minute. If the check still fails, search that API server's log for the check's name.
  title_api_server: 'API server health checks are failing: {checks}'
  shows_checks_still: whether the checks still fail
  shows_status_restarts: status and restarts of the API servers and etcd members
  title_health_checks: 'Health checks are failing: {checks}'
  why_program_answered: The program that answered reports that it is not healthy. The kubelet, the control plane and most operators answer in this form, and the input does not show which one this is.
  fix_search_program: Search that program's log for the name of the check.
  shows_program_listens: which program listens on that port
  hit: Requests to this API server may fail.
zh:
  summary: API Server 的某项健康检查失败。
  note_failed: 失败
  note_also_failed: 同样失败
  why_api_server_getting: 应答的这个 API Server 无法及时得到 etcd 的响应，经由它的写入和大部分读取都会失败。其他 API Server 可能正常：经过负载均衡时，每次应答的可能不是同一个。
  fix_check_api: 检查这个 API Server 所用的 etcd 成员：是否在运行，有没有领导者，磁盘是否慢？
  why_api_server_shutting: 应答的这个 API Server 正在关闭。如果不是有意重启，很可能是存活探针失败后 kubelet 在重启它。
  fix_check_again_recurs: 一分钟后再查。若反复出现，查看该 API Server 的日志与重启次数。
  why_api_server_reports: API Server 报告自己未就绪，负载均衡和 Service 会把它摘除。启动检查通常在几秒内通过。某项检查长时间失败说明在等待某项依赖，如 etcd、证书或聚合 API。
  fix_check_again_still: 一分钟后再查。若仍失败，在该 API Server 的日志中搜索检查名。
  title_api_server: API Server 的健康检查失败：{checks}
  shows_checks_still: 是否仍然失败？
  shows_status_restarts: API Server 与 etcd 成员及其重启次数
  title_health_checks: 健康检查失败：{checks}
  why_program_answered: 应答的程序报告自己不健康。kubelet、控制平面和多数 Operator 都以这种格式应答，输入中看不出是哪一个。
  fix_search_program: 在该程序的日志中搜索检查名。
  shows_program_listens: 哪个程序在监听该端口
  hit: 发往这个 API Server 的请求可能失败。
guesses: [hit]
