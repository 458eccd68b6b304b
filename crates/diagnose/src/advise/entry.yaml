short_why:
  why_name_exists: [1, 2]
en:
  why_error_starts: The error starts with “{action}”.
  title_overdue: '{title} (for {age})'
  why_overdue: This message is normal for a short time, but it has been repeating for {age}, so a dependency is stuck.
  fix_overdue: Check the dependency that the message refers to, starting with its first error.
  note_has_address: has this address
  note_has_name: has this name
  program_node: '{program} on {node}'
  shared_service: Service {name}
  workloads: '{n} workloads'
  why_name_exists: Service {name} exists, so the name is correct. Unless the Service was created after this error, the pod does not use cluster DNS or gets no answer from it.
  fix_name_exists: Check the pod's `dnsPolicy` and `dnsConfig`, then that NetworkPolicies allow port 53 and that CoreDNS is ready.
  shows_dns_settings: '`dnsPolicy`, `dnsConfig` and `hostNetwork`'
  shows_dns_policies: egress rules that leave out port 53
  shows_dns_pods: whether the DNS pods are ready, and when they last changed
  shows_corefile: the zone after `kubernetes`, which must be the cluster's domain
  fix_cluster_dns: Check the Corefile and the last change of cluster DNS first, then that NetworkPolicies allow port 53.
  why_doubted: A few words of this error match a known message, but the rest of the input does not confirm that it means the same.
  fix_doubted: Check the lines around this error, and search the program's documentation for its exact words, before you change anything.
  resembles: 'The known message means: {guess}. {why}'
zh:
  workloads: '{n} 个工作负载'
  shared_service: Service {name}
  why_error_starts: 报错的开头是：“{action}”。
  title_overdue: '{title}，已持续 {age}'
  why_overdue: 该消息短时间内出现属于正常，但它已重复了 {age}，说明某个依赖项卡住了。
  fix_overdue: 检查消息所指的依赖项，从它的第一条错误查起。
  note_has_address: 该地址属于它
  note_has_name: 该名称属于它
  program_node: '{node} 上的 {program}'
  why_name_exists: Service {name} 存在，因此名称是正确的。除非该 Service 是在报错之后才创建的，否则就是 Pod 没有使用集群 DNS，或没有得到其应答。
  fix_name_exists: 检查 Pod 的 `dnsPolicy` 和 `dnsConfig`，再确认 NetworkPolicy 放行了 53 端口且 CoreDNS 已就绪。
  shows_dns_settings: '`dnsPolicy`、`dnsConfig` 和 `hostNetwork`'
  shows_dns_policies: 没有放行 53 端口的出站规则
  shows_dns_pods: DNS Pod 是否就绪，以及最近一次变更的时间
  shows_corefile: '`kubernetes` 之后的区域，它必须是集群的域名'
  fix_cluster_dns: 先检查 Corefile 和集群 DNS 最近的变更，再确认 NetworkPolicy 放行了 53 端口。
  why_doubted: 这条报错中有几个词与一条已知消息相同，但输入的其余部分无法证实两者含义一致。
  fix_doubted: 做出更改之前，先查看这条报错前后的日志，并在该程序的文档中搜索报错原文。
  resembles: 那条已知消息的含义是：{guess}。{why}
