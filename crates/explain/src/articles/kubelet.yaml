name:
  en: kubelet
  zh: kubelet
picture:
  en: "Like a site foreman: takes orders, starts the work and reports back."
  zh: 节点上的工头：领任务、起容器、报平安。
# Source: kubernetes.io/docs/concepts/overview/components, tasks/configure-pod-container/static-pod.
what:
  en: The kubelet is the agent on every node. It starts the node's Pods through the container runtime, runs their probes and reports their status. It starts static Pods from files, even without an API server. It runs as a system service, so it does not appear in Pod lists.
  zh: 每个节点上都有的代理。它让容器运行时启动分配给本节点的 Pod，做健康探测并上报状态。即使 API 不可用，它也能按本地文件启动静态 Pod。它是系统服务，所以不会出现在任何 Pod 列表里。
check:
  en: The node is `Ready`. For details, run `systemctl status kubelet` and `journalctl -u kubelet` on the node. Distributions such as k3s run the kubelet inside their own service.
  zh: 节点状态为 `Ready`。更多细节要到节点上看 `systemctl status kubelet` 和 `journalctl -u kubelet`；k3s 等发行版把它放在自己的服务里运行。
# Source: kubernetes.io/docs/concepts/architecture/nodes, "Node controller"; kubernetes/kubernetes#126287.
without:
  en: The node becomes NotReady after 40 to 50 seconds. About five minutes later, its Pods are evicted and replaced on other nodes. The original containers may keep running unmanaged.
  zh: 40 到 50 秒后节点变为 NotReady，再过五分钟左右，其上的 Pod 会被驱逐并在别处重建。而原来的容器可能还在运行，只是没人看管了。
