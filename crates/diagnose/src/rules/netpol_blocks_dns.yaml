short_why:
  why: [2, 3]
brief:
  title: [Policy blocks DNS, 策略阻断了 DNS]
  title_networkpolicy_blocks_unless: [Policy may block DNS, 策略可能阻断 DNS]
en:
  summary: A NetworkPolicy blocks DNS.
  policy_drops_dns: the policy drops the DNS queries of these pods
  note_policy_restricts: the policy restricts egress
  note_allows_but: allows this, but not DNS on port 53/UDP
  title_networkpolicy_blocks_names: NetworkPolicy {name} blocks DNS, so names do not resolve
  title_networkpolicy_blocks_unless: NetworkPolicy {name} blocks DNS, unless a policy that was not pasted allows it
  why: Once an Egress policy selects a pod, all outbound traffic is denied unless a policy allows it. No policy here allows port 53/UDP to cluster DNS. {instead}
  fix: Add a policy that allows these pods to reach the cluster DNS pods on port 53, UDP and TCP.
  shows: does another policy allow DNS?
zh:
  summary: NetworkPolicy 阻断了 DNS。
  policy_drops_dns: 该策略丢弃了这些 Pod 的 DNS 请求
  note_policy_restricts: 它限制 Pod 的出站流量
  note_allows_but: 它放行的是这个，而不是 53/UDP 端口的 DNS
  title_networkpolicy_blocks_names: NetworkPolicy {name} 阻断了 DNS，因此无法解析域名
  title_networkpolicy_blocks_unless: NetworkPolicy {name} 会阻断 DNS，除非有未粘贴的策略放行
  why: 只要有 Egress 策略选中某个 Pod，它就只能发送策略允许的流量。这里没有策略放行集群 DNS 的 53/UDP 端口。{instead}
  fix: 增加一个策略，允许这些 Pod 通过 UDP 和 TCP 的 53 端口访问集群 DNS 的 Pod。
  shows: 是否有其他策略放行 DNS？
