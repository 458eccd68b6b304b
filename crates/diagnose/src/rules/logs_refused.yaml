brief:
  title: [Logs not readable, 无法读取日志]
en:
  summary: The logs of running containers could not be read for a dump.
  title: 'The log could not be read for {n} running ‹container|containers›'
  why_forbidden: The user who made the dump may not read logs, so the dump does not show whether the applications work.
  why_kubelet: The API server gets logs from the kubelets. A kubelet refused the request or was unreachable, so `kubectl exec` and `port-forward` usually fail too.
  fix_forbidden: Make the dump again as a user who may get `pods/log`.
  fix_kubelet: Check the API server's connection to port 10250 of the nodes, and its client certificate for the kubelets.
  shows_error: the whole error, which a dump shortens
  note_error: the error in place of the log
zh:
  summary: 生成转储时无法读取运行中容器的日志。
  title: '无法读取 {n} 个运行中容器的日志'
  why_forbidden: 生成转储的用户无权读取日志，因此从转储中看不出应用是否正常。
  why_kubelet: API Server 通过 kubelet 获取日志。kubelet 拒绝了请求或无法访问，因此 `kubectl exec` 和 `port-forward` 通常也会失败。
  fix_forbidden: 换用有权 get `pods/log` 的用户重新生成转储。
  fix_kubelet: 检查 API Server 到节点 10250 端口的连接，以及它访问 kubelet 所用的客户端证书。
  shows_error: 完整的错误（转储中的错误被截短了）
  note_error: 代替日志的错误
guesses: [why_kubelet]
