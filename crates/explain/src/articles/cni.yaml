name:
  en: pod network (CNI)
  zh: Pod 网络（CNI）
synonyms: [CNI plugin, network plugin, 网络插件, 容器网络]
picture:
  en: Like the roads that connect the houses in a town.
  zh: 好比连接城里各家各户的道路。
# Source: kubernetes.io/docs/concepts/extend-kubernetes/compute-storage-net/network-plugins.
what:
  en: Kubernetes has no built-in Pod network. A plugin such as Calico, Flannel or Cilium assigns each Pod an IP address and connects Pods across nodes. The plugin's agent runs on every node.
  zh: Kubernetes 自身不带 Pod 网络。Calico、Flannel、Cilium 等插件为每个 Pod 分配地址，并让不同节点上的 Pod 互通。它的代理运行在每个节点上。
check:
  en: Each node has one ready agent Pod, in `kube-system` or the plugin's own namespace.
  zh: 在 Pod 列表里能看到它，位于 `kube-system` 或它自己的命名空间，每个节点一个就绪的代理。
without:
  en: New Pods are stuck in ContainerCreating, and nodes without a network plugin are NotReady. Running Pods usually keep their connectivity.
  zh: 新的 Pod 卡在 ContainerCreating，没有网络插件的节点会是 NotReady。已经在运行的 Pod 通常还能保持连接。
