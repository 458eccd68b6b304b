brief:
  title: [Labels do not match, 标签不匹配]
en:
  summary: A monitor, PodDisruptionBudget or NetworkPolicy selects nothing.
  why_networkpolicy_applies: A NetworkPolicy applies only to the pods it selects.
  why_poddisruptionbudget_protects: A PodDisruptionBudget protects only the pods it selects.
  why_servicemonitor_matches: A ServiceMonitor matches the Service's own labels, not the Service's selector. Prometheus scrapes nothing for this monitor.
  why_prometheus_scrapes: Prometheus scrapes nothing for this monitor.
  title: '{holder} matches nothing: it selects {wanted}, but {but}'
  fix: Make the selector match the labels of {target}, in the same namespace.
  shows: whether any object has these labels
zh:
  summary: 监控对象、PDB 或网络策略没有选中任何对象。
  why_networkpolicy_applies: 策略只对它选中的 Pod 生效。
  why_poddisruptionbudget_protects: PDB 只保护它选中的 Pod。
  why_servicemonitor_matches: ServiceMonitor 匹配的是 Service 自身的标签，而不是它的选择算符。Prometheus 不会为它抓取任何指标。
  why_prometheus_scrapes: Prometheus 不会为它抓取任何指标。
  title: '{holder} 没有选中任何对象：它选择 {wanted}；{but}'
  fix: 让选择算符与 {target} 的标签一致，且二者位于同一命名空间。
  shows: 是否有对象带这些标签
