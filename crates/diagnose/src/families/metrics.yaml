en:
  autoscaler_reads_metrics: the autoscaler reads its metrics from this API
zh:
  autoscaler_reads_metrics: HPA 从这个 API 读取指标
