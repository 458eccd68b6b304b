short_why:
  why_no_leader: [1, 2]
  why_scraping: [2]
brief:
  title_emptied: [Scaled down, 已缩容]
  title: [Labels do not match, 标签不匹配]
  title_no_leader: ['No pod is the {role}', '没有 Pod 是 {role}']
en:
  summary: A Service selects no pods.
  title: 'Service {name} matches no pods: it selects {wanted}, but {but}'
  why: A Service sends traffic only to pods in its own namespace that have every label in its selector. With no such pods it has no endpoints, and clients get "connection refused".
  fix: Make the selector match the pod template's labels, in the same namespace.
  shows_pod_labels: whether a pod has every label of the selector
  shows_service_selector: the Service's selector
  why_scraping: Monitoring charts add headless Services to kube-system to collect metrics. On k3s and managed clusters, the control plane does not run as pods.
  fix_scraping: If this Service is for metrics, turn off that component in the chart's values, or list its addresses there.
  title_no_leader: Service {name} has no pod, because no pod is the {role}
  why_no_leader: The operator gives this label to one pod. None has it during a failover, or if no pod can be promoted.
  fix_no_leader: 'Check the status of the Service''s owner and the operator''s log. Do not change the selector: that would send writes to replicas.'
  title_emptied: 'Service {name} has no pods: its StatefulSet was scaled down'
  why_emptied: The StatefulSet has deleted its last pod, and has created none since.
  fix_emptied: Was {name} stopped on purpose, for example for a restore? Find out who scaled it down before you scale it up.
  shows_replicas: the number of replicas, and who set it
zh:
  title_emptied: Service {name} 没有 Pod：其 StatefulSet 已被缩容
  why_emptied: 该 StatefulSet 已删除最后一个 Pod，此后没有再创建。
  fix_emptied: '{name} 是否被有意停止，例如为了恢复数据？扩容之前，请先确认是谁将其缩容的。'
  shows_replicas: 副本数，以及是谁设置的
  why_scraping: 监控 Chart 会在 kube-system 中添加无头 Service 来采集指标。在 k3s 和托管集群中，控制平面不以 Pod 形式运行。
  fix_scraping: 如果该 Service 用于采集指标，请在 Chart 的 values 中关闭该组件，或在其中列出它的地址。
  summary: Service 的选择算符没有匹配到任何 Pod。
  title: Service {name} 没有选中任何 Pod：它选择 {wanted}；{but}
  why: Service 只把流量发给同一命名空间中带有选择算符全部标签的 Pod。没有这样的 Pod 就没有端点，客户端会得到 "connection refused"。
  fix: 让选择算符与同一命名空间中 Pod 模板的标签一致。
  shows_pod_labels: 是否有 Pod 带有选择算符中的全部标签
  shows_service_selector: Service 的选择算符
  title_no_leader: Service {name} 没有 Pod，因为没有 Pod 担任 {role}
  why_no_leader: Operator 会把这个标签加到一个 Pod 上。故障转移期间，或没有 Pod 可以提升时，就没有 Pod 带有该标签。
  fix_no_leader: 请查看该 Service 属主的状态和 Operator 的日志。不要修改选择算符，否则写请求会被发到副本。
guesses: [why_no_leader]
