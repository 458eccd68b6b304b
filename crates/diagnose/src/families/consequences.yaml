en:
  node_under_pressure: a node under pressure is tainted and accepts no new pods
  kubelet_evicts_pods: the kubelet evicts pods to relieve the pressure
  etcd_exits_when: etcd exits when it cannot write, and its node's disk is full
  same_node_low: the same node is low on memory
  node_no_disk: that node has no disk space for the image
  no_api_server: no API server is ready
  kubelets_cannot_report: kubelets cannot report status while the API server is unreachable
  etcd_no_leader: etcd has no leader, so node status updates cannot be stored
  etcd_check_failing: the etcd check is failing
  kubeadm_waiting_control: kubeadm is waiting for the control plane, which cannot start because of this
zh:
  node_under_pressure: 处于压力状态的节点带有污点，不接受新 Pod
  kubelet_evicts_pods: 该节点的 kubelet 为缓解压力而驱逐 Pod
  etcd_exits_when: etcd 无法写入时会退出，而其所在节点的磁盘已满
  same_node_low: 是同一个内存不足的节点
  node_no_disk: 该节点的磁盘放不下这个镜像
  no_api_server: 没有就绪的 API Server
  kubelets_cannot_report: API Server 无法访问时，kubelet 无法上报状态
  etcd_no_leader: etcd 没有领导者，无法保存节点状态的更新
  etcd_check_failing: 失败的正是 etcd 这一项检查
  kubeadm_waiting_control: kubeadm 在等待控制平面，而控制平面因此无法启动
