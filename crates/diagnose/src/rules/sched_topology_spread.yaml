brief:
  title_no_node: [Blocked by pod affinity, 被 Pod 亲和性阻止]
  title_nodes_lack: [Nodes lack the topology label, 节点缺少拓扑标签]
  title_blocked: [Blocked by topology spread, 被拓扑分布约束阻止]
en:
  summary: Pod affinity or topology spread constraints exclude every node.
  shows_zone_each: the zone of each node
  title_no_node: no node satisfies its pod affinity ({sum})
  why_pod_must: The pod must share a node or zone with certain other pods, and no such node is available.
  fix_start_pods: Start the pods that the affinity refers to, or correct its label selector.
  title_nodes_lack: the nodes lack the label that its topology spread constraint requires
  why_whenunsatisfiable_donotschedule_only: 'With `whenUnsatisfiable: DoNotSchedule`, the pod can only run on nodes that have the `topologyKey` label.'
  fix_add_label: Add that label to the nodes, or change `topologyKey` to one that they have, such as kubernetes.io/hostname.
  shows_labels_nodes: which labels the nodes have
  title_blocked_topology: blocked by topology spread constraints ({sum})
  why_whenunsatisfiable_donotschedule_counts: 'With `whenUnsatisfiable: DoNotSchedule`, pod counts per zone cannot differ by more than maxSkew, so one full zone can block all the others. Nodes without the zone label are ignored.'
  fix_free_up: Free up capacity in the zone with the fewest pods, or use `ScheduleAnyway`.
zh:
  summary: Pod 亲和性或拓扑分布约束排除了所有节点。
  shows_zone_each: 各节点所在的可用区
  title_no_node: 没有节点满足它的 Pod 亲和性（{sum}）
  why_pod_must: 它必须与特定的 Pod 运行在同一节点或可用区，而没有这样的可用节点。
  fix_start_pods: 先启动亲和性所引用的 Pod，或更正其中的标签选择算符。
  title_nodes_lack: 节点缺少其拓扑分布约束所需的标签
  why_whenunsatisfiable_donotschedule_only: '设置 `whenUnsatisfiable: DoNotSchedule` 后，只有带 `topologyKey` 所指标签的节点才能接收该 Pod。'
  fix_add_label: 给节点加上该标签，或把 `topologyKey` 改为节点已有的标签，例如 kubernetes.io/hostname。
  shows_labels_nodes: 节点有哪些标签
  title_blocked_topology: 拓扑分布约束（{sum}）
  why_whenunsatisfiable_donotschedule_counts: '设置 `whenUnsatisfiable: DoNotSchedule` 后，各可用区的 Pod 数量差不得超过 maxSkew，因此一个可用区已满，就可能导致其余可用区也无法使用。没有可用区标签的节点不参与计算。'
  fix_free_up: 在 Pod 最少的可用区腾出空间，或改用 `ScheduleAnyway`。
