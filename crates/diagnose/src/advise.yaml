short_why:
  pod_inferred: [1]
en:
  all_nodes: All {n} nodes
  both_nodes: Both nodes
  nodes_zone: '{n} nodes in zone {zone}'
  nodes_pool: '{n} nodes in pool {pool}'
  nodes: '{n} nodes'
  title_of_group: '{title}. {nodes} are affected'
  fix_root_cause: 'Fix the root cause: {cause}.'
  why_line_cut: The pager cut this line at the edge of the terminal, before the reason.
  fix_line_cut: Print the log again with `--no-pager`, and paste the whole line.
  fix_previous_log: Use the pod's name with `kubectl logs --previous`.
  pod_inferred: The log does not name its pod, so the pod is inferred.
  request_failed: 'Your request failed with HTTP {status}'
  why_request_failed: 'The error comes from the server or from a proxy in front of it.'
  fix_request_failed: 'Check the logs of the server and its proxy.'
zh:
  pod_inferred: 日志中没有 Pod 名称，此处的 Pod 是推断得出的。
  why_line_cut: 分页程序在终端边缘截断了这一行，原因在被截掉的部分。
  fix_line_cut: 加上 `--no-pager` 重新输出日志，并粘贴完整的一行。
  all_nodes: 全部 {n} 个节点
  both_nodes: 两个节点
  nodes_zone: 可用区 {zone} 的 {n} 个节点
  nodes_pool: 节点池 {pool} 的 {n} 个节点
  nodes: '{n} 个节点'
  title_of_group: '{title}。{nodes}都有此故障'
  fix_root_cause: 先解决原因：{cause}。
  fix_previous_log: 在 `kubectl logs --previous` 后加上 Pod 名称，可查看上一次运行的日志。
  request_failed: '你的请求失败（HTTP {status}）'
  why_request_failed: '该错误来自服务器或其前面的代理。'
  fix_request_failed: '检查服务器及其代理的日志。'
