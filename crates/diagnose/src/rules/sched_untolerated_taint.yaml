short_why:
  why_cordoned_node: [2]
  why_kubernetes_taints: [1, 2]
brief:
  title: [Untolerated taint, 未容忍的污点]
  title_nodes_not: [Nodes are not ready, 节点未就绪]
  title_nodes_could: [Nodes are cordoned, 节点已封锁]
  title_every: [Nodes are cordoned, 节点已封锁]
en:
  summary: Taints that a pod does not tolerate keep it off the nodes.
  why_kubernetes_taints: Kubernetes taints a node this way until it is Ready. On a new cluster, the usual cause is that no pod network (CNI) is installed yet.
  fix_fix_problem_node: Fix the problem reported in the node's Ready condition. Do not remove the taint by hand.
  why_kubernetes_sets: Kubernetes sets this taint when a node stops reporting its status.
  fix_bring_node: Bring the node or its kubelet back; the taint is then removed automatically.
  why_node_disk: The node's disk is nearly full, and the kubelet accepts no new pods until space is freed.
  fix_free_disk: 'Free disk space on the node: check images, logs and emptyDir volumes.'
  why_node_low: The node is low on memory and accepts no new BestEffort pods (those without requests or limits).
  fix_find_out: Find out what is using the node's memory, and set requests on the pod.
  why_kubelet_configured: The kubelet is configured for an external cloud provider, but the cloud controller manager has not initialised the node. That controller is missing or failing.
  fix_install_cloud: Install the cloud controller manager, or check its logs.
  why_node_cordoned: The node is cordoned (marked unschedulable), usually for maintenance.
  fix_uncordon_node: 'Uncordon the node when maintenance is finished: `kubectl uncordon NODE`.'
  shows_nodes_schedulingdisabled: which nodes are SchedulingDisabled or NotReady
  title_nodes_not: the nodes are not ready ({sum})
  why_only_ready: Only Ready nodes accept new pods.
  fix_fix_problem_nodes: Fix the problem reported in the nodes' Ready condition.
  title_nodes_could: the nodes that could run it are cordoned ({sum})
  title_every_matching: every matching node is cordoned ({which})
  why_cordoned_node: A cordoned node accepts no new pods. Nodes are marked unschedulable by `kubectl cordon`, a drain or an upgrade.
  fix_run_kubectl: Run `kubectl uncordon {node}` when maintenance is finished.
  shows_taints_each: the taints of each node
  title_right_label: '{name} has the right label but is tainted with {taint}'
  why_pod_node: The pod's node selector ({asked}) matches {name}, but the pod does not tolerate that node's taint {taint}. A selector does not override a taint; the pod also needs a toleration.
  fix_add_toleration_belongs: Add a toleration for {taint} if the workload belongs on that node. Otherwise, remove the selector.
  fix_add_toleration_taint: Add a toleration to the workload, or remove the taint if it was set by mistake. Kubernetes removes its own taints (`node.kubernetes.io/…`) when the node recovers.
  title_untolerated_taint: untolerated taint {taint} ({sum})
  shows_conditions_taints: the conditions and taints of the nodes
  why_pod_no: The pod has no toleration for {taint}, so it cannot run on nodes with that taint.
  why_text_shows: The text shows only control-plane nodes ({n}), whose taint keeps ordinary pods off. No worker node has joined.
  why_every_node: Every node that is not cordoned has a taint that the pod does not tolerate.
  title_untolerated_taints: untolerated taints ({sum})
  fix_shared_taint: 'Add a toleration for {taint} to the workload, or remove the taint if any pod may run on those nodes.'
zh:
  summary: 污点使 Pod 无法调度到节点上。
  why_kubernetes_taints: 节点就绪之前，Kubernetes 会给它加上这个污点。在新集群上，通常的原因是还没有安装 Pod 网络插件（CNI）。
  fix_fix_problem_node: 解决节点 Ready 状况中报告的问题。不要手工去掉这个污点。
  why_kubernetes_sets: 节点失联后，Kubernetes 会自动加上这个污点。
  fix_bring_node: 恢复节点或其 kubelet；污点会自动消失。
  why_node_disk: 节点磁盘将满，腾出空间之前 kubelet 不接受新的 Pod。
  fix_free_disk: 清理节点磁盘：镜像、日志、emptyDir 卷。
  why_node_low: 节点内存将尽，不接受服务质量类为 BestEffort（没有设置请求和限制）的新 Pod。
  fix_find_out: 查明该节点上谁占用了内存，并给该 Pod 设置请求。
  why_kubelet_configured: kubelet 以外部云厂商模式启动，而云控制器管理器尚未初始化该节点。该控制器没有安装，或运行失败。
  fix_install_cloud: 安装云控制器管理器，或查看它的日志。
  why_node_cordoned: 节点已标记为不可调度（cordon），通常是为了维护。
  fix_uncordon_node: 维护结束后解除：`kubectl uncordon NODE`。
  shows_nodes_schedulingdisabled: 哪些节点为 SchedulingDisabled 或 NotReady
  title_nodes_not: 节点未就绪（{sum}）
  why_only_ready: 只有 Ready 的节点才接受新 Pod。
  fix_fix_problem_nodes: 解决节点 Ready 状况中报告的问题。
  title_nodes_could: 能运行它的节点已标记为不可调度（{sum}）
  title_every_matching: 带有所需标签的节点都已标记为不可调度（{which}）
  why_cordoned_node: 已标记为不可调度（cordon）的节点不接受新 Pod。`kubectl cordon`、排空节点或升级都会把节点标记为不可调度。
  fix_run_kubectl: 维护完成后执行 `kubectl uncordon {node}`。
  shows_taints_each: 每个节点的污点
  title_right_label: '{name} 有它要求的标签，但带有污点 {taint}'
  why_pod_node: 它的节点选择算符（{asked}）指向 {name}，但它不容忍该节点的污点 {taint}。选择算符不能绕过污点，Pod 还需要对应的容忍度。
  fix_add_toleration_belongs: 如果该工作负载确实属于那里，给它加上对 {taint} 的容忍度；否则去掉选择算符。
  fix_add_toleration_taint: 给工作负载加上容忍度；如果污点是误加的，则去掉污点。Kubernetes 自己加的污点（`node.kubernetes.io/…`）会在节点恢复后消失。
  title_untolerated_taint: 污点 {taint}（{sum}）
  shows_conditions_taints: 节点的状况与污点
  why_pod_no: 带有污点 {taint} 的节点只接受容忍它的 Pod，而该 Pod 不容忍它。
  why_text_shows: 文本中的 {n} 个节点都是控制平面节点，其污点不接受普通 Pod。还没有工作节点加入。
  why_every_node: 未标记为不可调度的节点都带有该 Pod 不容忍的污点。
  title_untolerated_taints: 有它不容忍的污点（{sum}）
  fix_shared_taint: '为工作负载添加对 {taint} 的容忍；如果这些节点可以运行任何 Pod，也可以移除该污点。'
guesses: [why_kubernetes_taints, why_node_cordoned]
