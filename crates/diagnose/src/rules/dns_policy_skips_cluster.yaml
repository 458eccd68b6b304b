short_why:
  why_default: [2]
  why_host_network: [2]
brief:
  title: [dnsPolicy skips cluster DNS, dnsPolicy 绕过集群 DNS]
en:
  summary: A pod cannot resolve an existing Service, because its dnsPolicy does not use cluster DNS.
  title: '{workload} cannot resolve {host}, because its dnsPolicy is {current}'
  why_default: The Service exists. Despite its name, `Default` gives the pod the DNS settings of its node, which do not know Services.
  why_host_network: The Service exists. On the host network, `ClusterFirst` gives the pod the DNS settings of its node, which do not know Services.
  fix: Set `dnsPolicy` to {right}.
  shows: '`dnsPolicy`, `dnsConfig` and `hostNetwork`'
  note_policy: the DNS policy that bypasses cluster DNS
  note_service: the Service exists
zh:
  summary: Pod 的 dnsPolicy 不使用集群 DNS，因此无法解析已存在的 Service。
  title: '{workload} 无法解析 {host}，因为它的 dnsPolicy 是 {current}'
  why_default: 该 Service 是存在的。`Default` 并非默认值，它让 Pod 使用节点的 DNS 设置，而节点无法解析 Service。
  why_host_network: 该 Service 是存在的。使用主机网络时，`ClusterFirst` 会让 Pod 使用节点的 DNS 设置，而节点无法解析 Service。
  fix: 把 `dnsPolicy` 改为 {right}。
  shows: '`dnsPolicy`、`dnsConfig` 与 `hostNetwork`'
  note_policy: 绕过集群 DNS 的 DNS 策略
  note_service: 该 Service 存在
