short_why:
  why: [2]
brief:
  title: [Duplicate pod CIDR, Pod CIDR 重复]
en:
  summary: Two nodes have the same pod CIDR.
  podcidr: PodCIDR
  title: '{a} and {b} have the same pod CIDR {value}'
  why: Each node needs a unique pod CIDR. Pods on these two nodes get duplicate IP addresses, and traffic goes to whichever node the route points to.
  fix: Drain and delete one of the nodes, restart kube-controller-manager, then rejoin the node so that it gets a free range. An existing node's CIDR cannot be changed.
  shows: each node's pod CIDR
zh:
  summary: 两个节点的 Pod 网段相同。
  podcidr: PodCIDR
  title: '{a} 与 {b} 的 Pod 网段相同：{value}'
  why: 每个节点都需要自己的网段。这两个节点上的 Pod 会得到相同的地址，流量则取决于路由指向哪个节点。
  fix: 排空并删除其中一个节点，重启 kube-controller-manager，再让该节点重新加入，以获得空闲的网段。现有节点的网段不能修改。
  shows: 各节点的网段
