name:
  en: kube-proxy
  zh: kube-proxy
picture:
  en: Like a signpost on every node that points Service traffic to a Pod.
  zh: 好比每个节点上的路标：把 Service 的流量指向 Pod。
# Source: kubernetes.io/docs/reference/networking/virtual-ips.
what:
  en: kube-proxy maintains the kernel rules on each node that translate a Service's virtual IP to the IP of one of its Pods. Traffic does not pass through kube-proxy itself.
  zh: kube-proxy 在每个节点上维护内核规则，把 Service 的虚拟 IP 转换成后端某个 Pod 的地址。流量本身并不经过它。
check:
  en: Each node has one ready kube-proxy Pod. There are none if a network plugin such as Cilium replaces it.
  zh: 有几个节点就该有几个 Pod，而且全部就绪。Cilium 等网络插件可以取代它，那样就一个都没有。
without:
  en: The rules on the affected node go stale, so Service connections from that node start to fail as Pods are replaced.
  zh: 节点上没有它，规则就不再更新：随着 Pod 不断更替，该节点上访问 Service 会逐渐失败。
