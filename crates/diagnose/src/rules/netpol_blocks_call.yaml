brief:
  title: [Policy blocks traffic, 策略阻断了流量]
en:
  summary: A NetworkPolicy blocks traffic between two workloads.
  title_networkpolicy_blocks: NetworkPolicy {policy} blocks traffic from {from} to {to} on {port}
  note_policy_not: the policy does not allow this traffic
  note_calls_address: '{from} calls this address'
  note_labels_pods: the labels of the pods that are not allowed
  why_connections_service: '{instead} Connections from {from} to Service {service} will time out, unless a policy that was not pasted allows them.'
  fix_allow_port: 'Allow port {number}: policies match the pods'' targetPort, not the Service port.'
  no_labels: no labels
  fix_allow_ingress: Allow ingress to {to} from {from} ({labels}) on {port}.
  fix_allow_egress: Allow egress from {from} to {to} ({labels}) on {port}.
  note_no_pasted: no pasted pod matches this peer
  note_label: the label of {from}
  title_networkpolicy_allows: NetworkPolicy {policy} allows ingress from {wanted}, but {from} has {actual}
  why_no_pasted: No pasted pod matches the rule, so the policy blocks connections from {from} to {to}.
  fix_change_rule: Change the rule to {actual}, if {from} is the intended client.
  shows: whether another policy allows the connection
zh:
  summary: NetworkPolicy 阻断了两个工作负载之间的调用。
  title_networkpolicy_blocks: NetworkPolicy {policy} 阻断了 {from} 对 {to}（{port}）的调用
  note_policy_not: 该策略没有放行这个调用
  note_calls_address: '{from} 调用这个地址'
  note_labels_pods: 未被放行的 Pod 的标签
  why_connections_service: '{instead}除非有未粘贴的策略放行，否则 {from} 到 Service {service} 的连接会超时。'
  fix_allow_port: 放行端口 {number}：策略看到的是 Pod 的 targetPort，而不是 Service 的端口。
  no_labels: 没有标签
  fix_allow_ingress: 为 {to} 放行来自 {from}（{labels}）、端口为 {port} 的入站流量。
  fix_allow_egress: 为 {from} 放行发往 {to}（{labels}）、端口为 {port} 的出站流量。
  note_no_pasted: 粘贴的 Pod 都不匹配这个对端
  note_label: '{from} 的标签'
  title_networkpolicy_allows: NetworkPolicy {policy} 放行来自 {wanted} 的入站流量，但 {from} 的标签是 {actual}
  why_no_pasted: 粘贴的 Pod 都不匹配这条规则，因此该策略会阻断 {from} 到 {to} 的连接。
  fix_change_rule: 如果 {from} 就是预期的客户端，把该规则改为 {actual}。
  shows: 是否有其他策略放行该连接
