brief:
  title: [No worker nodes, 没有工作节点]
en:
  summary: Workloads run on control-plane nodes.
  note_control_plane: a control-plane node; the list shows no worker
  title: 'Workloads run on the control plane: {nodes} control-plane ‹node|nodes› and no workers'
  why: Regular pods are running here, so the nodes probably lack the taint that kubeadm sets (k3s and RKE2 set none). Workloads compete with etcd and the API server for CPU, memory and disk.
  fix: Add workers and taint the control-plane nodes if etcd or the API server slows down. For a small cluster, no action is needed.
  shows: the taints on each node
  note_running_although: running, although it does not tolerate the taint by default
zh:
  summary: 业务负载运行在控制平面节点上。
  note_control_plane: 控制平面节点；列表中没有工作节点
  title: '{nodes} 个控制平面节点，没有工作节点：业务运行在控制平面上'
  why: 这里运行着普通 Pod，节点很可能没有 kubeadm 默认设置的污点（k3s 和 RKE2 默认不设）。业务会与 etcd 和 API Server 争用 CPU、内存和磁盘。
  fix: 如果 etcd 或 API Server 变慢，就增加工作节点，并给控制平面节点加上污点。小集群无需处理。
  shows: 各节点的污点
  note_running_although: 它默认不容忍该污点，却在运行
guesses: [why]
