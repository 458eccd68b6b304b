en:
  summary: metrics-server rejects the kubelets' certificates.
  title: metrics-server rejects the kubelets' certificates
  why: By default, a kubelet's serving certificate is self-signed and does not include its IP address. metrics-server therefore cannot scrape any node, its pod never becomes ready, and the metrics API is unavailable.
  fix: 'Set `serverTLSBootstrap: true` in every node''s kubelet configuration, restart the kubelets and approve their requests (signer kubernetes.io/kubelet-serving). In a test cluster, you can instead run metrics-server with `--kubelet-insecure-tls`, which disables certificate verification.'
  shows: are kubelet-serving requests pending?
  metrics_server_no: metrics-server has no metrics while it cannot scrape the kubelets
zh:
  summary: metrics-server 不接受 kubelet 的证书。
  title: metrics-server 不接受 kubelet 的证书
  why: 默认情况下，kubelet 自签服务证书，且不含 IP 地址。因此 metrics-server 读不到任何节点，自身保持未就绪，指标 API 也不可用。
  fix: '在每个节点的 kubelet 配置中设置 `serverTLSBootstrap: true`，重启 kubelet 并批准其证书请求（签名者 kubernetes.io/kubelet-serving）。测试集群也可以给 metrics-server 加上 `--kubelet-insecure-tls`，但这会关闭证书校验。'
  shows: 是否有待批准的 kubelet-serving 请求？
  metrics_server_no: metrics-server 读不到 kubelet，就没有指标
