brief:
  title: [Readiness gate not met, 就绪门控未满足]
en:
  summary: A readiness gate keeps a pod from becoming ready.
  why_containers_ready: The containers are ready, but an external controller, usually a load balancer controller, must also set a pod condition. Until then the pod receives no Service traffic and rollouts stall.
  why_kubelet_reports: 'The kubelet reports: `{message}`.'
  title_not_ready: '{name} is not ready: a readiness gate is not met'
  title_pods_not: '{n} pods of {workload} are not ready: a readiness gate is not met'
  fix: Check the logs of the controller that sets this condition, and the load balancer's health check.
  shows: the status and message of the condition listed in `readinessGates`
  note: the readiness gates that must be True
zh:
  summary: 就绪门控（readiness gate）使 Pod 无法就绪。
  why_containers_ready: 它的容器已就绪，但还需要 Pod 之外的控制器（通常是负载均衡器的控制器）设置一个状况。在此之前，该 Pod 不会从 Service 收到流量，发布也会停滞。
  why_kubelet_reports: kubelet 报告：`{message}`。
  title_not_ready: '{name} 未就绪：就绪门控未满足'
  title_pods_not: '{workload} 的 {n} 个 Pod 未就绪：就绪门控未满足'
  fix: 查看负责设置该状况的控制器的日志，以及其负载均衡器的健康检查。
  shows: '`readinessGates` 指定的状况及其消息'
  note: 必须为 True 的就绪门控
guesses: [why_containers_ready]
