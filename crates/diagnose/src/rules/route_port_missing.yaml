brief:
  title: [Ports do not match, 端口不匹配]
en:
  summary: A route refers to a port that its Service does not expose.
  title: '{route} sends requests to port {port} of Service {name}, which has only {ports}'
  note_referenced_port: the referenced port
  note_port_service: a port of the Service
  why: A route must use the Service's `port` number or name, not the container port. Requests fail with an error such as 503.
  fix: Use one of the Service's ports, or add {port} to the Service.
  shows: which ports the Service has in the cluster
zh:
  summary: 路由指定的端口在其 Service 中不存在。
  title: '{route} 把请求发往 Service {name} 的端口 {port}，而后者只有 {ports}'
  note_referenced_port: 它指定的端口
  note_port_service: Service 的端口
  why: 路由必须使用 Service 的 `port` 端口号或名称，而不是容器端口。请求会得到 503 之类的错误。
  fix: 改用 Service 已有的端口，或在 Service 中添加 {port}。
  shows: 该 Service 在集群中有哪些端口
