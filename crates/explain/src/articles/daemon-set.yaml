name:
  en: DaemonSet
  zh: DaemonSet
synonyms: [守护进程集]
picture:
  en: Like one caretaker for each building.
  zh: 每栋楼配一名管理员。
# Source: kubernetes.io/docs/concepts/workloads/controllers/daemonset.
what:
  en: A DaemonSet runs one Pod on each node, typically a network, storage, logging or monitoring agent. New nodes get the Pod automatically. Node selectors and taints can exclude nodes.
  zh: DaemonSet 在每个节点上运行一个 Pod，用于网络、存储、日志或监控等。新节点加入后会自动得到自己的 Pod。节点选择算符或污点可以把某些节点排除在外。
check:
  en: In `kubectl get daemonsets -A`, READY equals DESIRED.
  zh: "`kubectl get daemonsets -A` 中，READY 与 DESIRED 相等。"
without:
  en: A node without the Pod loses the feature it provides, such as networking. Other nodes are not affected.
  zh: 缺少这个 Pod 的节点就少了这项功能，例如没有网络。其他节点不受影响。
