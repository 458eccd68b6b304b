short_why:
  why: [3]
brief:
  title: [BGP sessions are down, BGP 会话中断]
en:
  summary: Calico nodes are not exchanging routes.
  note_calico_node: calico-node's message
  note_same_error: the same error on another node
  title: '{name}: BGP sessions with other nodes are down'
  why: Calico nodes exchange pod routes over BGP (TCP port 179). Without a session between two nodes, their pods cannot reach each other. Usually port 179 is blocked, or Calico detected the address of the wrong interface ("unexpected connect from unknown address").
  fix: Compare each node's `projectcalico.org/IPv4Address` with its INTERNAL-IP. If they differ, set `IP_AUTODETECTION_METHOD` (nodeAddressAutodetectionV4 with the operator). If they match, open TCP port 179 between all nodes.
  shows_sessions_not: which sessions are not Established
  shows_address_calico: the address Calico detected on each node
  shows_bird_log: BIRD's log
zh:
  summary: Calico 节点之间没有交换路由。
  note_calico_node: calico-node 报告的原因
  note_same_error: 另一个节点上也是如此
  title: '{name}：与其他节点的 BGP 会话未建立'
  why: Calico 节点通过 BGP（TCP 179 端口）交换各自 Pod 的路由。两个节点之间没有会话时，其上的 Pod 互不可达。常见原因：179 端口被拦截，或 Calico 选错了网卡地址（"unexpected connect from unknown address"）。
  fix: 对比每个节点的 `projectcalico.org/IPv4Address` 与 INTERNAL-IP。不一致时设置 `IP_AUTODETECTION_METHOD`（使用 operator 时为 nodeAddressAutodetectionV4）；一致时放通所有节点之间的 TCP 179。
  shows_sessions_not: 哪些会话不是 Established
  shows_address_calico: Calico 在各节点上选用的地址
  shows_bird_log: BIRD 的日志
guesses: [why]
