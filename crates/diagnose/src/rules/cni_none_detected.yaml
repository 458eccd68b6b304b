brief:
  title: [No network plugin, 没有网络插件]
  title_removed: [No pod network, 没有 Pod 网络]
  title_unseen: [No pod network, 没有 Pod 网络]
en:
  summary: No network plugin is installed.
  pods_get_no: pods get no IP address without a pod network
  node_needs: a node becomes Ready only with a pod network
  note_not_ready: the node is not Ready
  note_kubelet_reports: the kubelet reports that the network is not ready
  title: 'No network plugin is installed: {which} cannot become Ready'
  why: The kubelets are waiting for a pod network, and the full pod list shows no known network plugin. Kubernetes does not ship with one, so this is expected right after `kubeadm init`.
  fix: Install a network plugin, such as Calico, Cilium or Flannel, and configure it with the cluster's pod CIDR.
  shows: the pod CIDR that the plugin must use
  title_removed: 'The pod network is missing: none of its {n} pods has a sandbox'
  why_removed: Only pods on the host network are running, and the full pod list shows no known network plugin. It was probably uninstalled.
  note_no_sandbox: the pod has no sandbox
  title_unseen: 'The pod network is probably missing: {which} cannot become Ready'
  why_unseen: CoreDNS has never started, and kube-system has no known network plugin. This is expected right after `kubeadm init`.
  fix_unseen: If another namespace has a network plugin, fix its pods. Otherwise install one, such as Calico, Cilium or Flannel.
  shows_plugin: pods of Calico, Cilium or Flannel, and whether they are ready
zh:
  title_unseen: 很可能缺少 Pod 网络：{which} 无法变为 Ready
  why_unseen: CoreDNS 从未启动，kube-system 中也没有已知的网络插件。`kubeadm init` 之后这是正常现象。
  fix_unseen: 如果其他命名空间中有网络插件，请修复它的 Pod；否则安装一个，如 Calico、Cilium 或 Flannel。
  shows_plugin: Calico、Cilium 或 Flannel 的 Pod，以及它们是否就绪
  title_removed: 'Pod 网络缺失：使用它的 {n} 个 Pod 都没有沙箱'
  why_removed: 只有使用主机网络的 Pod 在运行，而所有 Pod 的列表中没有已知的网络插件。插件很可能已被卸载。
  note_no_sandbox: 该 Pod 没有沙箱
  summary: 没有安装网络插件。
  pods_get_no: 没有 Pod 网络，Pod 就得不到地址
  node_needs: 节点要有 Pod 网络才能就绪
  note_not_ready: 节点未就绪
  note_kubelet_reports: kubelet 报告没有网络
  title: 没有安装网络插件：{which} 无法变为 Ready
  why: kubelet 在等待 Pod 网络，而所有 Pod 的列表中没有已知的网络插件。Kubernetes 自身不带网络插件：`kubeadm init` 之后这是正常现象。
  fix: 安装一个网络插件（如 Calico、Cilium 或 Flannel），并使用集群的 Pod 网段。
  shows: 网络插件需要使用的 Pod 网段
