name:
  en: monitoring
  zh: 监控
picture:
  en: Metrics, dashboards and alerts.
  zh: 指标、图表与告警。
what:
  en: Monitoring components collect and store node and Pod metrics, display dashboards or send alerts.
  zh: 监控组件从节点和 Pod 收集并保存指标，画成图表，或者发出告警。
check:
  en: Its Pods are ready and its dashboards show current data.
  zh: 它的 Pod 就绪，图表一直更新到当前时刻。
without:
  en: Applications keep running, but dashboards and alerts stop working.
  zh: 业务照常运行，但没有图表，也不会有告警。
