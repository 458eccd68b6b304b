name:
  en: metrics API
  zh: 指标 API
picture:
  en: Supplies metrics to autoscalers.
  zh: 为自动扩缩提供指标。
# Source: kubernetes.io/docs/tasks/debug/debug-cluster/resource-metrics-pipeline.
what:
  en: This component serves Pod and node metrics through an API that autoscalers query.
  zh: 指标适配器以 API 形式提供 Pod 和节点的指标，供自动扩缩使用。
check:
  en: "`kubectl get apiservices` shows its entry with AVAILABLE `True`."
  zh: "`kubectl get apiservices` 中对应条目的 AVAILABLE 为 `True`。"
without:
  en: Autoscalers show `<unknown>` and cannot scale on these metrics.
  zh: 自动扩缩显示 `<unknown>`，无法按它的指标伸缩。
