short_why:
  why_node_offers: [2]
  why_other_nodes: [1]
  why_pod_requests_eligible: [1, 2]
  why_pod_requests_must: [1, 2]
brief:
  title_nodes: [Nodes at their pod limit, 节点已达 Pod 上限]
  title_memory: []
  insufficient: ['Not enough {resources}', '{resources}不足']
en:
  summary: No node has enough free resources for a pod.
  title_nodes_reached: the nodes have reached their pod limit ({sum})
  title_memory: memory
  cpu: cpu
  resource: '{resource}'
  first_next: '{first}, {next}'
  nodes: '{n} ‹node|nodes›'
  insufficient: insufficient {resources} ({sum})
  why_node_offers: A node offers {resource} only while its device plugin advertises it. Either no node has any {resource}, or other pods have claimed it all.
  fix_no_node: If no node offers the resource, check the hardware and the device plugin pods. If it is all in use, wait for a pod to finish or add a node with the device.
  shows_allocatable_each: 'Allocatable: what each node offers'
  why_scheduler_counts: The scheduler counts requests, not actual usage. Even an idle node is full once its pods' requests add up to its allocatable resources. Tainted nodes are excluded before resources are checked.
  fix_lower_requests: Lower requests that exceed actual usage, remove unneeded workloads, or add a node.
  shows_allocated_resources: 'Allocated resources: how much of each node is requested'
  why_default_node: By default, a node runs at most 110 pods (the kubelet's `maxPods`). Some cloud providers allow fewer.
  why_other_nodes: On other nodes, the pod's host port is already in use.
  fix_delete_unneeded: Delete unneeded pods, add a node, or raise `maxPods`.
  shows_how_many: how many pods each node can run
  why_pod_requests_must: The pod requests {want} {resource} and must fit on a single node. The nodes have {total} free in total, but no more than {free} on any one node ({name}).
  why_pod_requests_eligible: The pod requests {want} {resource}. Eligible nodes have {total} free in total, and no more than {free} on any one node ({name}). The scheduler counts requests, not actual usage.
zh:
  summary: 节点的剩余资源容不下 Pod。
  title_nodes_reached: 节点的 Pod 数量已达上限（{sum}）
  title_memory: 内存
  cpu: 'CPU '
  resource: '{resource} '
  first_next: '{first}、{next}'
  nodes: '{n} 个节点'
  insufficient: '{resources}不足（{sum}）'
  why_node_offers: 只有当节点上的设备插件上报了 {resource}，节点才会提供它。要么没有节点提供 {resource}，要么已全部被其他 Pod 占用。
  fix_no_node: 如果没有节点提供，检查硬件和设备插件的 Pod；如果已全部占用，等待其他 Pod 结束，或增加带有该设备的节点。
  shows_allocatable_each: Allocatable：每个节点提供哪些资源
  why_scheduler_counts: 调度器计算的是请求量而不是实际用量。只要其上 Pod 的请求之和达到可分配量，节点就算满了，即使它是空闲的。带污点的节点事先已被排除。
  fix_lower_requests: 降低超出实际用量的请求，清理不需要的工作负载，或增加节点。
  shows_allocated_resources: 查看 Allocated resources，了解每个节点上已申请的资源量
  why_default_node: 每个节点默认最多运行 110 个 Pod，由 kubelet 的 `maxPods` 决定。有些云平台更少。
  why_other_nodes: 在其他节点上，它需要的主机端口已被占用。
  fix_delete_unneeded: 删除不需要的 Pod，增加节点，或调高 `maxPods`。
  shows_how_many: 每个节点最多可运行多少个 Pod
  why_pod_requests_must: 它请求 {want} {resource}，且必须放在一个节点上。各节点合计还剩 {total}，但单个节点最多只剩 {free}（{name}）。
  why_pod_requests_eligible: 它请求 {want} {resource}。可用的节点合计只剩 {total}，单个节点最多剩 {free}（{name}）。调度器计算的是请求量，不是实际用量。
guesses: [why_node_offers]
