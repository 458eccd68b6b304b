short_why:
  why: []
  why_closed: [1]
  why_timeout: [1]
  why_unavailable: [1]
brief:
  title: ['Requests fail: HTTP {status}', '请求失败：HTTP {status}']
  title_replicas: []
en:
  summary: The requests to a route, a backend or a replica keep failing.
  title: Requests to {name} fail with HTTP {status}
  title_route: '{failed} of {total} ‹request|requests› to {route} on {name} failed with HTTP {status}'
  title_share: '{failed} of {total} requests to {name} failed with HTTP {status}'
  title_replicas: '{title}, in {n} of {pods} pods'
  route_of: '{route} on {name}'
  this_server: this server
  note_replica: the same request succeeds in another pod
  why: A pod stays ready unless its probe fails too.
  fix: Check what last changed in {name}, then the addresses and ports of the backends that it calls.
  fix_error: Look up the quoted error in the documentation of the program, and check what last changed in its configuration or dependencies.
  note_last: the last failed request
  why_closed: The clients closed the connection before a response arrived, usually because they timed out.
  why_unavailable: This status usually means that a backend is unreachable or has failed.
  why_timeout: This status means that a call to a backend timed out.
  why_refused: The same requests succeeded earlier in this log.
  why_backend: '{workload} logs these failures for the backend `{backend}`.'
  fix_refused: Check what last changed in the routes, credentials and limits of {name} and of its clients.
  note_success: the last success
  impact: '{failed} of the last {total} requests to {name} failed.'
  impact_since: '{failed} of {total} requests to {name} failed since {time}.'
  fix_backend: 'Check the Service and the pods behind `{backend}`, which this text does not show.'
  impact_probable: '{impact} This fault is the probable cause, but the text shows no call between them.'
zh:
  summary: 发往某个路径、后端或副本的请求持续失败。
  title: 发往 {name} 的请求失败（HTTP {status}）
  title_route: 发往 {name} 的 {total} 个 {route} 请求中有 {failed} 个失败（HTTP {status}）
  title_share: 发往 {name} 的 {total} 个请求中有 {failed} 个失败（HTTP {status}）
  title_replicas: '{title}，仅限 {pods} 个 Pod 中的 {n} 个'
  route_of: '{name} {route}'
  this_server: 此服务器
  note_replica: 同样的请求在另一个 Pod 中成功
  why: 只要探针没有失败，Pod 就仍然显示为就绪。
  fix: 先检查 {name} 最近的变更，再检查它所调用后端的地址和端口。
  fix_error: 在该程序的文档中查找所引用的错误，并检查其配置或依赖最近有哪些变更。
  note_last: 最后一个失败的请求
  why_closed: 客户端在收到响应之前关闭了连接，通常是因为等待超时。
  why_unavailable: 这个状态码通常表示后端不可达或已出错。
  why_timeout: 这个状态码表示对后端的调用超时。
  why_refused: 在这份日志中，同样的请求此前是成功的。
  why_backend: '{workload} 的日志显示，失败的请求属于后端 `{backend}`。'
  fix_refused: 检查 {name} 及其客户端的路由、凭据和限额最近有何变更。
  note_success: 最后一次成功的请求
  impact: 发往 {name} 的最近 {total} 个请求中有 {failed} 个失败。
  impact_since: 自 {time} 起，发往 {name} 的 {total} 个请求中有 {failed} 个失败。
  fix_backend: '检查 `{backend}` 背后的 Service 和 Pod，这份文本没有显示它们。'
  impact_probable: '{impact}该故障很可能是原因，但文本没有显示两者之间的调用。'
