short_why:
  why: [2]
brief:
  title: [No pod CIDR, 没有 Pod CIDR]
en:
  summary: A node has no pod CIDR.
  network_agent_exits: its network agent exits on a node without a pod CIDR
  note_node_no: this node has no PodCIDR
  note_node_network: the node's network agent is failing
  title: No pod CIDR was assigned to {which}
  why: '{cni} reads the node''s pod CIDR from `spec.podCIDR` and cannot start without it. kube-controller-manager only assigns a pod CIDR if `--allocate-node-cidrs` is set and `--cluster-cidr` has a free range.'
  fix: 'Set `--allocate-node-cidrs=true` and a large enough `--cluster-cidr` on kube-controller-manager (kubeadm init: `--pod-network-cidr`). The range must match the network plugin''s configuration.'
  shows_each_node: each node's pod CIDR
  shows_flags_assign: the flags that assign pod CIDRs
zh:
  summary: 节点没有分配 Pod 网段。
  network_agent_exits: 节点没有 Pod 网段时，网络代理会退出
  note_node_no: 该节点没有 PodCIDR
  note_node_network: 该节点的网络代理失败
  title: '{which}：没有分配 Pod 网段'
  why: '{cni} 从节点的 `spec.podCIDR` 读取网段，没有就无法启动。Pod 网段由 kube-controller-manager 分配，前提是设置了 `--allocate-node-cidrs`，且 `--cluster-cidr` 中还有空闲网段。'
  fix: 为 kube-controller-manager 设置 `--allocate-node-cidrs=true` 和足够大的 `--cluster-cidr`（kubeadm init：`--pod-network-cidr`），并与网络插件的配置一致。
  shows_each_node: 各节点的网段
  shows_flags_assign: 分配网段的参数
