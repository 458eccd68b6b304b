en:
  shows_logs: failing requests and repeated errors in any pod
  shows_objects: recent rollouts, and whether each route and Service has a backend
zh:
  shows_logs: 各 Pod 中失败的请求和反复出现的错误
  shows_objects: 最近的发布，以及每条路由和每个 Service 是否有后端
