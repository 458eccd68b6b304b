brief:
  title: [Scaled to 0, 已缩容到 0]
en:
  summary: A Service selects a workload that is scaled to zero.
  title: 'Service {name} has no pods: {workload} is scaled to 0'
  why: No other workload in the text matches the Service's selector, so clients get "connection refused". This is expected if {workload} was stopped on purpose.
  fix: Was {workload} stopped on purpose, for example for a restore or by an autoscaler? Find out who scaled it down before you scale it up.
  shows_when_scaled: when it was scaled down
  shows_who_set: who set `replicas`
  note_scaled_replicas: scaled to 0 replicas
  note_service_selects: what the Service selects
  title_dns: 'Cluster DNS is down: {workload} is scaled to 0'
  why_dns: Pods resolve names through the Service kube-dns, which now has no pods. Connections by name fail, inside and outside the cluster.
zh:
  summary: Service 指向的工作负载被缩容到了 0。
  title: Service {name} 没有可用的 Pod：{workload} 已缩容到 0
  why: 文本中没有其他工作负载带有该 Service 选择的标签，访问它会得到 "connection refused"。如果是有意停止 {workload} 的，则属正常。
  fix: 是否有意停止了 {workload}（例如正在恢复数据，或由自动扩缩组件缩容）？扩容之前，请先确认是谁缩容的。
  shows_when_scaled: 何时被缩容
  shows_who_set: 是谁设置了 `replicas`
  note_scaled_replicas: 期望副本数为 0
  note_service_selects: Service 的选择算符
  title_dns: 集群 DNS 不可用：{workload} 已缩容到 0
  why_dns: Pod 通过 Service kube-dns 解析域名，而它现在没有任何 Pod。凡是按名称发起的连接，无论目标在集群内外，都会失败。
