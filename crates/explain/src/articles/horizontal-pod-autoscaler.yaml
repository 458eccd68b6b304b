name:
  en: HorizontalPodAutoscaler
  zh: HorizontalPodAutoscaler
synonyms: [水平自动扩缩, Pod 水平自动扩缩]
picture:
  en: Like opening another checkout when the queue grows.
  zh: 超市店长：队伍长了，就多开一个收银台。
# Source: kubernetes.io/docs/tasks/run-application/horizontal-pod-autoscale.
what:
  en: An HPA scales the replica count between a minimum and a maximum. By default, it compares a metric, usually CPU, with the target every 15 seconds. Percentage targets are relative to resource requests, so the containers must set requests.
  zh: HorizontalPodAutoscaler 随负载调整副本数，范围在最小值和最大值之间。默认每 15 秒把指标（通常是 CPU）与目标比较一次。以百分比表示的目标是相对于请求（requests）的，所以容器必须设置请求。
check:
  en: In `kubectl get hpa -A`, TARGETS shows the current value and the target, such as `40%/70%`. `<unknown>` means the metric is unavailable.
  zh: "`kubectl get hpa -A` 的 TARGETS 列显示当前值和目标值，例如 `40%/70%`。`<unknown>` 表示没有取到指标。"
without:
  en: Without an HPA, the replica count stays fixed regardless of load. Once REPLICAS reaches MAXPODS, additional load slows the application down.
  zh: 没有它，负载再高，副本数也不变。REPLICAS 达到 MAXPODS 之后，负载再增加，应用只会越来越慢。
