brief:
  title: [No network plugin, 没有网络插件]
en:
  summary: DNS is waiting for a pod network, but none is installed.
  note_waiting_start: waiting to start
  note_scheduler_finds: the scheduler finds no Ready node
  title: 'Cluster DNS cannot start: no network plugin is installed'
  why: The full pod list shows no known network plugin, and Kubernetes does not ship with one. Until one is installed, nodes stay NotReady and DNS stays Pending. This is expected right after `kubeadm init`.
  fix: Install a network plugin, such as Calico, Cilium or Flannel, and configure it with the cluster's pod CIDR.
  shows_cni_plugin: '"cni plugin not initialized" confirms the cause'
  shows_why_pod: why the pod cannot be scheduled
  shows_empty_no: empty if no plugin was ever installed
zh:
  summary: DNS 在等待 Pod 网络，而网络插件尚未安装。
  note_waiting_start: 等待中
  note_scheduler_finds: 调度器找不到就绪的节点
  title: 集群 DNS 在等待 Pod 网络，但集群没有安装网络插件
  why: 所有 Pod 的列表中没有已知的网络插件，而 Kubernetes 自身不带网络插件。安装之前节点保持 NotReady，DNS 保持 Pending。`kubeadm init` 之后这是正常现象。
  fix: 安装一个网络插件（如 Calico、Cilium 或 Flannel），并使用集群的 Pod 网段。
  shows_cni_plugin: 若出现 "cni plugin not initialized"，即可确认
  shows_why_pod: 调度器找不到节点的原因
  shows_empty_no: 为空则说明从未安装过插件
