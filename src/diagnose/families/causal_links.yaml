en:
  rollout_waiting_pods: the rollout is waiting for these pods
  pods_behind_service: these are the pods behind Service {service}
  judging_name_namespace: judging by name and namespace, these are the pods behind Service {service}
  pods_behind_service_node: the pods behind Service {service} are on that node
  operator_runs_pods: the operator {operator} runs these pods
  budget_covers_pods: the budget covers these pods, and they are not ready
  job_pods: these are the Job's pods
  no_scheduler_running: no scheduler is running, so new pods are not scheduled
  no_controller_manager: no controller manager is running, so pods are not created and endpoints are not updated
  no_node_ready: no node is Ready to accept new pods
  cordoned_node_accepts: a cordoned node accepts no new pods
  node_under_pressure: a node under pressure is tainted and accepts no new pods
  kubelet_evicts_pods: the kubelet evicts pods to relieve the pressure
  etcd_exits_when: etcd exits when it cannot write, and its node's disk is full
  dns_pods: these are the DNS pods
  same_pods: these are the same pods
  same_node_low: the same node is low on memory
  node_no_disk: that node has no disk space for the image
  no_api_server: no API server is ready
  kubelets_cannot_report: kubelets cannot report status while the API server is unreachable
  etcd_no_leader: etcd has no leader, so node status updates cannot be stored
  etcd_check_failing: the etcd check is failing
  device_plugin_provides: this device plugin provides {resource}
  pod_cannot_deleted: a pod cannot be deleted until its network is torn down, and the network agent is failing
  pods_assign_load: these pods assign load balancer addresses
  kubeadm_waiting_control: kubeadm is waiting for the control plane, which cannot start because of this
  etcd_member_runs: an etcd member runs on that node
  only_node_kubelet: only that node's kubelet can confirm that the pods have stopped
  renews_lease: only a running replica renews the lease
zh:
  renews_lease: 只有正在运行的副本才会续约
  rollout_waiting_pods: 发布在等待这些 Pod 就绪
  pods_behind_service: 这些 Pod 就是 Service {service} 的后端
  judging_name_namespace: 从名称和命名空间看，这些 Pod 就是 Service {service} 的后端
  pods_behind_service_node: Service {service} 的后端 Pod 在该节点上
  operator_runs_pods: 这些 Pod 由 operator {operator} 管理
  budget_covers_pods: 它保护的正是这些 Pod，而它们未就绪
  job_pods: 这些是该 Job 的 Pod
  no_scheduler_running: 没有调度器在运行，新 Pod 无法分配节点
  no_controller_manager: 没有控制器管理器在运行，无法创建 Pod，也无法更新端点
  no_node_ready: 没有 Ready 的节点可以接受新 Pod
  cordoned_node_accepts: 已标记为不可调度（cordon）的节点不接受新 Pod
  node_under_pressure: 处于压力状态的节点带有污点，不接受新 Pod
  kubelet_evicts_pods: 该节点的 kubelet 为缓解压力而驱逐 Pod
  etcd_exits_when: etcd 无法写入时会退出，而其所在节点的磁盘已满
  dns_pods: 这些是集群 DNS 的 Pod
  same_pods: 它们是同一批 Pod
  same_node_low: 是同一个内存不足的节点
  node_no_disk: 该节点的磁盘放不下这个镜像
  no_api_server: 没有就绪的 API 服务器
  kubelets_cannot_report: API 服务器无法访问时，kubelet 无法上报状态
  etcd_no_leader: etcd 没有领导者，无法保存节点状态的更新
  etcd_check_failing: 失败的正是 etcd 这一项检查
  device_plugin_provides: '{resource} 由这个设备插件提供'
  pod_cannot_deleted: 移除 Pod 的网络之后才能删除 Pod，而负责移除的网络代理出现故障
  pods_assign_load: 负载均衡器地址由这些 Pod 分配
  kubeadm_waiting_control: kubeadm 在等待控制平面，而控制平面因此无法启动
  etcd_member_runs: 该节点上有一个 etcd 成员
  only_node_kubelet: 只有该节点的 kubelet 能确认它们已停止
