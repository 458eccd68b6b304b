brief:
  title: [No answer across nodes, 跨节点不通]
en:
  summary: A test from one pod gets no answer from a ready pod on another node.
  title: '{from} on {from_node} cannot reach {to} on {to_node}'
  why: '{to} is ready, so either the pod network between the two nodes is broken, or a NetworkPolicy drops the packets.'
  fix: Repeat the test from a pod on {to_node}. If {to} answers there, check the network plugin's pods on both nodes, and that firewalls between the nodes allow the plugin's traffic.
  note_caller: the pod that ran the test
  note_callee: the pod with that address
  shows_policies: whether a policy applies to either pod
  shows_agents: whether the network plugin is ready on every node
zh:
  summary: 从一个 Pod 发起的测试得不到另一节点上就绪 Pod 的应答。
  title: '{from_node} 上的 {from} 无法访问 {to_node} 上的 {to}'
  why: '{to} 已就绪，因此要么是两个节点之间的 Pod 网络有故障，要么是 NetworkPolicy 丢弃了数据包。'
  fix: 从 {to_node} 上的 Pod 再测试一次。如果 {to} 有应答，请检查两个节点上网络插件的 Pod，并确认节点之间的防火墙放行了该插件的流量。
  note_caller: 发起测试的 Pod
  note_callee: 使用该地址的 Pod
  shows_policies: 是否有策略作用于这两个 Pod
  shows_agents: 网络插件是否在每个节点上都已就绪
guesses: [why]
