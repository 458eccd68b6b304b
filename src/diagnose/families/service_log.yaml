en:
  node_kubelet: this is that node's kubelet
  node_ready_only: the node is Ready only while this service is running
  node_container_runtime: this is that node's container runtime
  cannot_start_without: it cannot start without this service
  only_scheduler_assigns: only the scheduler assigns pods to nodes
  api_server_depends: the API server depends on this service
  log_shows_reason: its log shows the reason
  service_node: '{service} on {node}'
zh:
  node_kubelet: 这是该节点的 kubelet
  node_ready_only: 该服务运行时，节点才能就绪
  node_container_runtime: 这是该节点的容器运行时
  cannot_start_without: 没有该服务，它无法启动
  only_scheduler_assigns: 只有调度器会把 Pod 分配到节点
  api_server_depends: API 服务器依赖该服务
  log_shows_reason: 它的日志说明了原因
  service_node: '{node} 上的 {service}'
