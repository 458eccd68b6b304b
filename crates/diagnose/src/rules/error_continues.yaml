brief:
  title: [Keeps logging an error, 日志持续报错]
  title_rejected: [Setting is rejected, 配置被拒绝]
en:
  summary: A ready pod keeps logging an unknown error, and the input shows that it does harm.
  title: '{name} keeps logging an error: {error}'
  title_rejected: The ingress controller rejects a setting of {kind} {name}
  why_call: The error names an address inside the cluster.
  why_callers: Requests that depend on {name} are failing too.
  why_replaced: A message that the pod logged regularly stopped when this error began.
  why_rollout: The error has been logged since the last rollout.
  why_rejected: An annotation of {name} still has that value.
  fix: Look up the quoted error in the documentation of the program, and check what last changed in its configuration or dependencies.
zh:
  summary: 已就绪的 Pod 持续输出未知错误，且输入显示该错误已造成影响。
  title: '{name} 持续报错：{error}'
  title_rejected: Ingress 控制器拒绝了 {kind} {name} 的一项设置
  why_call: 该错误提到了集群内的地址。
  why_callers: 依赖 {name} 的请求也在失败。
  why_replaced: 该错误出现后，Pod 原本定期输出的一条日志就停止了。
  why_rollout: 该错误从最近一次发布起持续出现。
  why_rejected: '{name} 的注解中仍有该值。'
  fix: 在该程序的文档中查找所引用的错误，并检查其配置或依赖最近有哪些变更。
