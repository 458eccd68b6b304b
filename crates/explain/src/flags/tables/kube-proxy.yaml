# Flags of kube-proxy. The keys are described in crates/codegen/src/flags.rs.

- name: config
  en: The configuration file; kubeadm stores it in the `kube-proxy` ConfigMap. If set, most other flags are ignored.
  zh: 写有全部配置的文件，kubeadm 取自 ConfigMap `kube-proxy`。设置后其他多数参数会被忽略。
- name: hostname-override
  en: The node name, if it differs from the hostname.
  zh: 节点名称与主机名不同时，在此指定。
- name: proxy-mode
  en: How Services are implemented on Linux nodes. Defaults to `iptables`.
  zh: Linux 节点上 Service 的实现方式；未设置时为 `iptables`。
  remarks:
    - values: [ipvs]
      verdict: notable
      en: Fast with thousands of Services, but deprecated since Kubernetes 1.35 in favour of `nftables`.
      zh: Service 上千时性能好，但自 Kubernetes 1.35 起已弃用，由 `nftables` 接替。
    - values: [userspace]
      verdict: bad
      en: Removed in Kubernetes 1.26.
      zh: Kubernetes 1.26 已移除。
    - values: [iptables]
      verdict: plain
      en: The default on Linux.
      zh: Linux 上的默认方式。
    - values: [nftables]
      verdict: good
      en: The successor to `iptables` and `ipvs`, stable since Kubernetes 1.33.
      zh: "`iptables` 与 `ipvs` 的后继者，自 Kubernetes 1.33 起稳定。"
- name: cluster-cidr
  en: The Pod address range. Service traffic from outside this range is masqueraded.
  zh: Pod 的地址网段：从网段之外访问 Service 的流量会做源地址转换。
- name: masquerade-all
  en: Masquerades all traffic to Service addresses.
  zh: 对所有发往 Service IP 的流量做源地址转换。
  switch: true
  default: "false"
- name: conntrack-max-per-core
  en: Connection tracking entries per CPU core.
  zh: 每个 CPU 核对应的连接跟踪表条目数。
  default: "32768"
- name: conntrack-min
  en: The minimum size of the connection tracking table.
  zh: 连接跟踪表的最小条目数。
  default: "131072"
- name: ipvs-strict-arp
  en: Answers ARP requests only for addresses on the receiving interface. MetalLB and kube-vip require this with `ipvs`.
  zh: 只应答接收网卡自身地址的 ARP 请求；使用 `ipvs` 时 MetalLB 和 kube-vip 需要它。
  switch: true
  default: "false"
- name: ipvs-scheduler
  en: The load-balancing algorithm for `ipvs`.
  zh: "`ipvs` 选择 Pod 的算法。"
- name: metrics-bind-address
  en: The listen address for metrics. By default, it is reachable only from the same node.
  zh: 指标的监听地址；默认只能从本节点访问。
  default: 127.0.0.1:10249
- name: healthz-bind-address
  en: The listen address for health checks, also used by load balancers.
  zh: 健康检查的监听地址，负载均衡器也会访问它。
  default: 0.0.0.0:10256
# Source: kubernetes/website content/en/docs/reference/networking/virtual-ips.md.
- name: nodeport-addresses
  en: The node addresses that accept NodePort traffic. Defaults to all addresses, or only the primary one with `nftables`.
  zh: NodePort 在节点的哪些地址上生效。未设置时为所有地址，但 `nftables` 模式下只有主地址。
- name: bind-address
  en: Overrides the node's primary IP, which determines the primary IP family. kube-proxy does not listen on this address.
  zh: 覆盖节点的主 IP，主 IP 决定首选 IPv4 还是 IPv6。kube-proxy 并不监听该地址。
  default: "0.0.0.0"
- name: cleanup
  en: Removes kube-proxy's rules and exits.
  zh: 清理自身规则后退出。
  switch: true
  default: "false"
- name: oom-score-adj
  en: The OOM score adjustment. Lower values make an OOM kill less likely; −1000 prevents it.
  zh: 内存耗尽时被内核终止的优先程度：值越低越晚，−1000 表示不会被终止。
  default: "-999"
