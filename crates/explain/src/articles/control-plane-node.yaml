name:
  en: control-plane node
  zh: 控制平面节点
synonyms: [control plane, master, 控制平面]
picture:
  en: "Like a head office: it manages the work done elsewhere."
  zh: 好比总部：管理在别处进行的工作。
# Source: kubernetes.io/docs/setup/production-environment/tools/kubeadm/high-availability.
what:
  en: A node that runs an API server, a controller manager, a scheduler and usually an etcd member. A taint keeps ordinary Pods off it. If the taint is removed, the node also runs applications.
  zh: 运行 API Server、控制器管理器、调度器，通常还有一个 etcd 成员的节点。默认有污点，普通 Pod 不会调度上来；如果去掉了污点，它也会运行业务应用。
# Source: etcd.io/docs/v3.5/faq, "Why an odd number of cluster members?".
check:
  en: Every control-plane node runs the same components, and all are ready. Use three or five nodes, as etcd needs a majority.
  zh: 每个控制平面节点上都有同一套组件，并且全部就绪。数量以三个或五个为宜，因为 etcd 按多数决定。
without:
  en: With three nodes, the control plane tolerates one failure, but not a second. With a single node, the cluster cannot be managed until that node recovers.
  zh: 有三个时可以坏一个：其余的继续服务，但不能再坏。只有一个时，在它恢复之前集群无法管理。
