short_why:
  why_pod_only_closest: [2]
  why_pod_only_cordoned: [2]
brief:
  title: [No node has the label, 没有节点带该标签]
  no_node_matches: [No node matches, 没有匹配的节点]
  node_affinity_terms: [Affinity terms conflict, 亲和性条件冲突]
  needs_node: [No node matches, 没有匹配的节点]
en:
  summary: No node has the labels that a pod requires.
  no_node_matches_scheduler: no node matches the node affinity of its scheduler profile
  why_scheduler_adds: The scheduler adds this affinity (`addedAffinity`) to every pod of the profile. It is not in the pod's own spec.
  why_label_node: Label a node to match `addedAffinity` in the scheduler configuration, or change the pod's `schedulerName`.
  node_affinity_terms: its node affinity terms conflict
  why_pod_matchfields: The pod's `matchFields` require different node names at the same time.
  fix_put_each: Put each node name in a separate `nodeSelectorTerms` entry.
  title: no node has the label {asks}
  needs_node: it needs a node with {asks} ({sum})
  no_node_matches_selector: no node matches its node selector or affinity ({sum})
  why_pod_only_closest: The pod can only run on nodes with the labels it requires. The closest match is {node}, with {key}={value}.
  why_no_node: No node has the labels that the pod requires.
  why_pod_only_cordoned: The pod can only run on nodes with the labels it requires. Cordoned and tainted nodes are excluded before labels are checked, so one of those may match.
  fix_correct_workload: 'Correct the workload''s node selector or affinity, or label a node: `kubectl label node NODE KEY=VALUE`.'
  shows: which labels the nodes have
zh:
  summary: 没有节点带有 Pod 要求的标签。
  no_node_matches_scheduler: 没有节点符合其调度器配置（profile）的节点亲和性
  why_scheduler_adds: 调度器会把该亲和性（`addedAffinity`）加到使用此配置的每个 Pod 上。它不在 Pod 自己的规约中。
  why_label_node: 按调度器配置中 `addedAffinity` 的要求给节点打标签，或修改 Pod 的 `schedulerName`。
  node_affinity_terms: 它的节点亲和性条件相互矛盾
  why_pod_matchfields: 它的 `matchFields` 同时要求不同的节点名称。
  fix_put_each: 把每个节点名称写成 `nodeSelectorTerms` 中单独的一项。
  title: 没有节点带有标签 {asks}
  needs_node: 它需要带有 {asks} 的节点（{sum}）
  no_node_matches_selector: 没有节点符合它的节点选择算符或亲和性（{sum}）
  why_pod_only_closest: 它只能运行在带有这些标签的节点上。最接近的是 {node}，其 {key}={value}。
  why_no_node: 没有节点带有该 Pod 要求的标签。
  why_pod_only_cordoned: 它只能运行在带有这些标签的节点上。不可调度或带污点的节点在比较标签之前就被排除了：合适的节点可能就在其中。
  fix_correct_workload: 更正工作负载的选择算符或亲和性，或给节点打上标签：`kubectl label node NODE KEY=VALUE`。
  shows: 节点有哪些标签
guesses: [why_label_node, why_pod_only_cordoned]
