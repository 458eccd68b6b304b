brief:
  title: ['No {resource} request', '没有 {resource} 请求']
en:
  summary: An HPA depends on a resource request that its pods do not set.
  title: HPA {hpa} scales on {resource} utilization, but container {container} of {workload} has no {resource} request
  why: Utilization is a percentage of the request. Unless a LimitRange supplies one, the metric stays `<unknown>` and the autoscaler cannot scale on it.
  fix: Set `resources.requests.{resource}` in container {container}, or use an `AverageValue` target.
  shows: the message in the ScalingActive condition
  note_container_without: the container without a request
  note_utilization_target: the utilization target
zh:
  summary: HPA 需要的 request 没有在 Pod 中设置。
  title: HPA {hpa} 按 {resource} 利用率扩缩，但 {workload} 的容器 {container} 没有设置 {resource} request
  why: 利用率是相对于 request 的百分比。除非 LimitRange 提供默认值，否则该指标会一直是 `<unknown>`，HPA 无法据此扩缩。
  fix: 为容器 {container} 设置 `resources.requests.{resource}`，或改用 `AverageValue` 类型的目标。
  shows: ScalingActive 的消息
  note_container_without: 没有 request 的容器
  note_utilization_target: 利用率目标
