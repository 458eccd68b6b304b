# Cluster DNS, kube-proxy and Service addresses.
- id: kube-proxy
  name: kube-proxy
  role: KubeProxy
  placement: per-node
  prefixes: [kube-proxy]
  images: [kube-proxy, kube-proxy-amd64]
  source: kubernetes/website content/en/docs/concepts/overview/components.md
  talks: [kube-apiserver]
  en: [routes Service traffic, Sets the rules on each node that forward a Service's address to its pods., 'New Services are unreachable from that node. Traffic may go to deleted pods. The node keeps its old rules.']
  zh: [转发服务流量, 在每个节点上设置规则，把 Service 的地址转发到其 Pod。, 该节点无法访问新的 Service，流量可能被发往已删除的 Pod。节点沿用旧规则。]
- id: coredns
  name: CoreDNS
  role: Dns
  placement: replicas
  prefixes: [coredns, rke2-coredns-rke2-coredns]
  images: [coredns]
  source: kubernetes/website content/en/docs/concepts/cluster-administration/addons.md
  check: kubectl get pods,endpointslices -n kube-system -l k8s-app=kube-dns
  talks: [kube-apiserver]
  en: [resolves DNS names, Resolves the names of Services and external hosts for pods., 'DNS lookups from pods fail. Connections by IP address still work.']
  zh: [解析域名, 为 Pod 解析 Service 和外部主机的域名。, Pod 无法解析域名。仍可通过 IP 地址连接。]
- id: kube-dns
  name: kube-dns
  role: Dns
  placement: replicas
  prefixes: [kube-dns]
  images: [k8s-dns-kube-dns, k8s-dns-kube-dns-amd64]
  source: kubernetes/website content/en/docs/tasks/administer-cluster/nodelocaldns.md
  check: kubectl get pods,endpointslices -n kube-system -l k8s-app=kube-dns
  talks: [kube-apiserver]
  en: [resolves DNS names, Resolves the names of Services and external hosts for pods., 'DNS lookups from pods fail. Connections by IP address still work.']
  zh: [解析域名, 为 Pod 解析 Service 和外部主机的域名。, Pod 无法解析域名。仍可通过 IP 地址连接。]
- id: coredns-autoscaler
  name: DNS autoscaler
  role: Autoscaling
  placement: replicas
  prefixes: [coredns-autoscaler, dns-autoscaler, kube-dns-autoscaler, rke2-coredns-rke2-coredns-autoscaler]
  source: kubernetes-sigs/cluster-proportional-autoscaler README.md
  talks: [kube-apiserver]
  en: [scales cluster DNS, Scales the cluster's DNS servers with the number of nodes and cores., The number of replicas no longer follows the size of the cluster. The existing replicas keep running.]
  zh: [扩缩集群 DNS, 根据节点数和核数调整集群 DNS 的副本数。, 副本数不再随集群规模调整。现有副本继续运行。]
- id: node-local-dns
  name: NodeLocal DNSCache
  role: Dns
  placement: per-node
  prefixes: [node-local-dns, nodelocaldns]
  images: [k8s-dns-node-cache]
  source: kubernetes/website content/en/docs/tasks/administer-cluster/nodelocaldns.md
  talks: [coredns, kube-dns]
  en: [caches DNS answers, 'Caches DNS answers on each node, and forwards cache misses to the cluster''s or upstream DNS servers.', 'DNS lookups from pods on that node can fail, even if cluster DNS is healthy.']
  zh: [缓存 DNS 应答, 在每个节点上缓存 DNS 应答，未命中时转发给集群 DNS 或上游 DNS。, 即使集群 DNS 正常，该节点上 Pod 的域名解析也可能失败。]
- id: openshift-dns
  name: OpenShift DNS
  role: Dns
  placement: per-node
  prefixes: [dns-default]
  namespaces: [openshift-dns]
  source: openshift/cluster-dns-operator README.md
  check: kubectl get clusteroperator dns
  talks: [kube-apiserver]
  en: [resolves DNS names, Resolves the names of Services and external hosts for pods., 'DNS lookups from pods fail. Connections by IP address still work.']
  zh: [解析域名, 为 Pod 解析 Service 和外部主机的域名。, Pod 无法解析域名。仍可通过 IP 地址连接。]
  parts:
    - names: [node-resolver]
      name: OpenShift node resolver
      talks: [openshift-dns]
      en: [updates /etc/hosts, 'Adds the internal image registry to the node''s /etc/hosts, so that the container runtime can resolve it.', 'If the entry is missing or outdated, the node cannot pull images from the internal registry.']
      zh: [维护 hosts 文件, 把内部镜像仓库写入节点的 /etc/hosts，供容器运行时解析。, 条目缺失或过期时，该节点无法从内部镜像仓库拉取镜像。]
- id: kube-vip-cloud-provider
  name: kube-vip cloud provider
  role: LoadBalancer
  placement: replicas
  prefixes: [kube-vip-cloud-provider]
  images: [kube-vip-cloud-provider]
  source: kube-vip/kube-vip-cloud-provider README.md
  check: kubectl get configmap kubevip -n kube-system -o yaml
  talks: [kube-apiserver]
  en: [assigns external IPs, 'Assigns addresses from a pool to LoadBalancer Services, for kube-vip to announce.', New LoadBalancer Services get no address from the pool. Existing addresses keep working.]
  zh: [分配外部 IP, 从地址池为 LoadBalancer Service 分配地址，由 kube-vip 对外通告。, 新的 LoadBalancer Service 无法从地址池获得地址。已有地址仍可使用。]
