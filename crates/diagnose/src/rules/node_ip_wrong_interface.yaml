brief:
  title: [Unreachable NAT address, NAT 地址不可达]
en:
  summary: A node registered with the address of the wrong interface.
  note_node_address: the node's address
  note_same_address: the same address
  title: '{which} registered with the NAT address {nat}, which no other node can reach'
  why: VirtualBox assigns {nat} to the first interface of every VM, and the kubelet picked that interface because it has the default route. `kubectl logs` and `exec` reach the wrong machine, and pods on different nodes cannot communicate.
  fix: 'Set each kubelet''s `--node-ip` to the address of the host-only or bridged interface, then restart the kubelet. Configure the same interface in the network plugin (flannel: `--iface`).'
  shows: the interfaces and the kubelet's flags
zh:
  summary: 节点注册了错误网卡的地址。
  note_node_address: 节点的地址
  note_same_address: 相同的地址
  title: '{which} 以 NAT 地址 {nat} 注册，其他节点无法访问'
  why: VirtualBox 给每台虚拟机的第一块网卡都分配 {nat}，kubelet 因默认路由而选用了它。`kubectl logs` 和 `exec` 会连到错误的机器，不同节点上的 Pod 也无法互通。
  fix: 把每个 kubelet 的 `--node-ip` 设为 host-only 或桥接网卡的地址并重启它；在网络插件中也指定该网卡（flannel：`--iface`）。
  shows: 网卡列表与 kubelet 的启动参数
