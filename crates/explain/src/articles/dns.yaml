name:
  en: cluster DNS
  zh: 集群 DNS
picture:
  en: Provides name resolution.
  zh: 提供域名解析。
what:
  en: This component helps resolve names for Pods or for external clients. In most clusters, CoreDNS answers queries from Pods.
  zh: DNS 组件参与域名解析，服务对象是集群外部的客户端或 Pod。多数集群由 CoreDNS 应答 Pod 的查询。
check:
  en: Its Pods are ready, and DNS lookups from inside a Pod succeed.
  zh: 它的 Pod 就绪，从 Pod 里查询域名能得到结果。
without:
  en: The names it manages stop resolving or go stale.
  zh: 由它负责的名字会查不到，或者不再更新。
