brief:
  title: [Policy allows the wrong address, 策略放行的地址不对]
en:
  summary: A NetworkPolicy's ipBlock contains a Service's cluster IP.
  note_policy_allows: the policy allows this address
  note_cluster_ip: the cluster IP of the Service
  cluster_ip_service: the cluster IP of Service {name}
  usually_cluster_ip: usually the cluster IP of Service kubernetes
  title: NetworkPolicy {policy} allows {address}, {whose}, instead of its endpoints
  fix_replace_ipblock: Replace the ipBlock with a podSelector for the Service's pods, and allow their targetPort.
  fix_allow_api: Allow the API server's endpoint addresses and port (often 6443) instead.
  why: Most network plugins apply policies after the cluster IP has been translated to an endpoint address, so the rule never matches and connections time out.
  shows: the addresses and ports that the policy must allow
zh:
  summary: NetworkPolicy 的 ipBlock 写的是 Service 的集群 IP。
  note_policy_allows: 该策略放行这个地址
  note_cluster_ip: 该 Service 的集群 IP
  cluster_ip_service: Service {name} 的集群 IP
  usually_cluster_ip: 通常是 Service kubernetes 的集群 IP
  title: NetworkPolicy {policy} 放行的是 {address}（{whose}），而不是它的端点
  fix_replace_ipblock: 把 ipBlock 换成选中该 Service 的 Pod 的 podSelector，并放行它们的 targetPort。
  fix_allow_api: 改为放行 API Server 各端点的地址和端口；端口通常是 6443。
  why: 多数网络插件在集群 IP 被替换为端点地址之后才应用策略，这条规则因此永远不会匹配，连接会超时。
  shows: 策略需要放行的地址和端口
guesses: [usually_cluster_ip]
