brief:
  title: [Cluster DNS does not work, 集群 DNS 不可用]
en:
  summary: Lookups of both a Service and a public name fail.
  title: 'Cluster DNS does not work for this pod: neither {service} nor {host} resolves'
  why: An internal and a public name both fail, so the fault is in CoreDNS or on the path to it.
  fix: Check that the CoreDNS pods are ready. If they are, check kube-proxy and the pod network on this pod's node, and any NetworkPolicy that restricts egress to port 53.
  shows: whether CoreDNS is ready and its Service has endpoints
zh:
  summary: Service 名称和公网域名都无法解析。
  title: '集群 DNS 对该 Pod 不可用：{service} 和 {host} 都无法解析'
  why: 集群内名称和公网域名都解析失败，因此故障在 CoreDNS 或通往它的路径上。
  fix: 确认 CoreDNS 的 Pod 已就绪。如果已就绪，检查该 Pod 所在节点上的 kube-proxy 和 Pod 网络，以及限制访问 53 端口的 NetworkPolicy。
  shows: CoreDNS 是否就绪，其 Service 是否有端点
guesses: [title]
