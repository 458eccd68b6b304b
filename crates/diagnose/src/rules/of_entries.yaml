en:
  etcd_clock_drift: The etcd members' clocks are out of sync.
  etcd_data_corrupt: An etcd member's data is corrupt.
  priority_and_fairness_reject: The API server is throttling requests (429).
  metrics_server_kubelet_san: metrics-server rejects the kubelets' certificates.
  no_metrics: metrics-server has no metrics while it cannot scrape the kubelets
zh:
  etcd_clock_drift: etcd 成员之间的时钟不一致。
  etcd_data_corrupt: 某个 etcd 成员的数据已损坏。
  priority_and_fairness_reject: API Server 拒绝请求：过多（429）。
  metrics_server_kubelet_san: metrics-server 不接受 kubelet 的证书。
  no_metrics: metrics-server 读不到 kubelet，就没有指标
