name:
  en: metrics-server
  zh: metrics-server
picture:
  en: "Like a speedometer: current readings, no history."
  zh: 仪表盘：只看当前，不留历史。
# Source: kubernetes.io/docs/tasks/debug/debug-cluster/resource-metrics-pipeline, kubernetes-sigs/metrics-server README.md.
what:
  en: metrics-server collects current CPU and memory usage from every kubelet for `kubectl top` and for autoscaling. It keeps no history, so it does not replace a monitoring system.
  zh: metrics-server 从每个 kubelet 收集当前的 CPU 和内存用量，供 `kubectl top` 以及按 CPU、内存的自动扩缩使用。它不是监控系统，不保存历史数据。
check:
  en: "`kubectl top nodes` returns metrics."
  zh: "`kubectl top nodes` 有返回即可。"
without:
  en: "`kubectl top` fails and autoscalers show `<unknown>`. Running workloads are not affected."
  zh: "`kubectl top` 会报错，HPA 的指标显示 `<unknown>`；运行中的工作负载不受影响。"
