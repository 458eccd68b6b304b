name:
  en: CoreDNS
  zh: CoreDNS
picture:
  en: "Like a phone book: turns names into addresses."
  zh: 好比电话簿：把名字翻译成地址。
# Source: kubernetes.io/docs/tasks/administer-cluster/dns-custom-nameservers.
what:
  en: CoreDNS answers DNS queries from Pods. It resolves cluster names such as `my-service.my-namespace.svc.cluster.local` from API data and forwards other queries upstream. Pods reach it through the `kube-dns` Service.
  zh: CoreDNS 回答 Pod 的所有域名查询。像 `my-service.my-namespace.svc.cluster.local` 这样的名字，它从 API 得知；其他域名则去问外部 DNS。Pod 通过 `kube-dns` 这个 Service 访问它。
check:
  en: At least two replicas are ready, ideally on different nodes.
  zh: 至少两个副本，全部就绪，最好分布在不同节点上。
without:
  en: Many applications fail at once with errors such as "no such host", even though connections by IP address work.
  zh: 许多应用同时出错，报“no such host”之类的错误，而按 IP 地址访问仍然正常。
