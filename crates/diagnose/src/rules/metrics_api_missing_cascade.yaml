short_why:
  why_exists_but: [1, 3]
brief:
  title: [Metrics API unavailable, 指标 API 不可用]
en:
  summary: 'The metrics API is unavailable: kubectl top and HPAs fail.'
  note_kubectl_error: kubectl's error
  note_metrics_server: metrics-server is installed
  why_exists_but: '{pod} exists, but the API server gets no metrics from it. This is normal for the first minute after startup. After that, it usually means metrics-server cannot scrape the kubelets (certificates) or the API server cannot reach it.'
  why_kubectl_top_missing: '`kubectl top` and HPAs that scale on CPU or memory need the metrics-server add-on, which is missing from the full pod list.'
  why_kubectl_top_kubeadm: '`kubectl top` and HPAs that scale on CPU or memory need the metrics-server add-on, which kubeadm does not install.'
  shows_apiservice_exist: does the APIService exist, and why is it unavailable?
  shows_metrics_server: can metrics-server scrape the kubelets?
  title: 'The metrics API is unavailable: `kubectl top` and autoscaling on CPU or memory fail'
  fix_install_metrics: Install metrics-server.
  fix_check_why: Check why the APIService is unavailable, or install metrics-server if it is missing.
zh:
  summary: 指标 API 没有应答：kubectl top 和 HPA 无法工作。
  note_kubectl_error: kubectl 的报错
  note_metrics_server: 已安装 metrics-server
  why_exists_but: '{pod} 存在，但 API Server 从它那里得不到指标。启动后的第一分钟内这是正常的。之后通常说明 metrics-server 无法抓取 kubelet（证书问题），或 API Server 访问不到它。'
  why_kubectl_top_missing: '`kubectl top` 以及按 CPU、内存扩缩的 HPA 需要 metrics-server，它是附加组件，而所有 Pod 的列表中没有它。'
  why_kubectl_top_kubeadm: '`kubectl top` 以及按 CPU、内存扩缩的 HPA 需要 metrics-server，它是附加组件，kubeadm 不会安装。'
  shows_apiservice_exist: 它是否存在，为何不可用？
  shows_metrics_server: metrics-server 能否抓取 kubelet 的指标？
  title: 指标 API 没有应答：`kubectl top` 不可用，也无法按 CPU 或内存扩缩
  fix_install_metrics: 安装 metrics-server。
  fix_check_why: 查明 APIService 为何不可用；若没有 metrics-server，则安装它。
guesses: [why_exists_but]
