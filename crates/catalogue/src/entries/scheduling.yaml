# Scheduling: why a pod finds no node.
# docs/catalogue.md describes the format.
#
# The scheduler lists a reason for each node. Those that it looks for last came closest to a node, so their wordings fix more letters.

# The message as a whole.

- id: no-node-fits
  source: kubernetes/kubernetes pkg/scheduler/framework/types.go
  severity: critical
  site: [scheduler, node]
  role: wrapper
  speakers: any
  superseded_by: [sched-insufficient, sched-request-exceeds-largest-node, extended-resource-missing, sched-untolerated-taint, sched-node-selector-none, sched-anti-affinity-replicas-gt-nodes, sched-topology-spread, sched-volume-node-affinity, hostport-conflict, pvc-unbound, node-cordoned, coredns-pending-no-cni]
  patterns: 'nodes are available: {reason...}'
  en:
    title: the pod cannot be scheduled on any node
    why: 'The scheduler reports: {reason}.'
    fix: Resolve the listed problems; one suitable node is enough. The scheduler retries automatically.
  zh:
    title: Pod 无法调度到任何节点
    why: '调度器报告：{reason}。'
    fix: 解决所列问题，只要有一个合适的节点即可。调度器会自动重试。
  next:
    - kubectl describe {object}
    - kubectl describe nodes
  samples:
    - '0/3 nodes are available: 3 node(s) had unknown conditions.'

- id: no-nodes-at-all
  source: kubernetes/kubernetes pkg/scheduler/scheduler.go
  severity: critical
  site: [scheduler, node]
  role: cause
  speakers: any
  patterns:
    - 'no nodes available to schedule pods'
    - 'no minions available to schedule pods'
  en:
    title: the cluster has no nodes to schedule pods on
    why: With an autoscaler or a serverless cluster, the first node may still be starting.
    fix: Add a node, or check why nodes are not joining.
  zh:
    title: '集群中没有可以运行 Pod 的节点'
    why: 使用自动扩缩或无服务器集群时，首个节点可能正在创建。
    fix: 添加节点，或查明节点为何无法加入。
  next:
    - kubectl get nodes
  samples:
    - 'no nodes available to schedule pods'

# Resources.

- id: no-node-with-room
  source: kubernetes/kubernetes pkg/scheduler/framework/plugins/noderesources/fit.go
  severity: critical
  site: [scheduler, node]
  role: cause
  certain: true
  speakers: any
  superseded_by: [sched-insufficient, sched-request-exceeds-largest-node, extended-resource-missing, sched-untolerated-taint, sched-node-selector-none, sched-anti-affinity-replicas-gt-nodes, sched-topology-spread, sched-volume-node-affinity, hostport-conflict, pvc-unbound, node-cordoned, coredns-pending-no-cni]
  patterns:
    - '0/{count} nodes are available: … Insufficient {resource}'
    - 'predicates: Insufficient {resource}'
    - 'failed to fit in any node: … Insufficient {resource}'
    - 'Insufficient cpu'
    - 'Insufficient memory'
    - 'Insufficient vpc.amazonaws.com/{resource}'
  brief: ['Not enough {resource|CPU or memory}', '{resource|CPU 或内存} 不足']
  en:
    title: 'no eligible node has enough unreserved {resource|CPU or memory} for the pod'
    why: The scheduler counts the requests of the pods on a node, not their actual usage. A vpc.amazonaws.com resource also depends on the instance type and the VPC CNI settings.
    fix: Lower the pod's request if it is higher than needed, remove unneeded pods, or add a node.
  zh:
    title: '没有符合条件的节点有足够的未预留 {resource|CPU 或内存} 供该 Pod 使用'
    why: 调度器计算的是节点上各 Pod 的请求量，而不是实际用量。vpc.amazonaws.com 资源还取决于实例类型和 VPC CNI 设置。
    fix: 如果 Pod 的请求量高于实际需要，请降低它；也可以移除不需要的 Pod，或添加节点。
  next:
    - kubectl describe nodes
    - kubectl describe {object}
  samples:
    - '0/3 nodes are available: 3 Insufficient cpu. preemption: 0/3 nodes are available: 3 No preemption victims found for incoming pod.'
    - '0/4 nodes are available: 1 node(s) had untolerated taint {node-role.kubernetes.io/control-plane: }, 3 Insufficient memory.'

- id: no-node-with-room-nor-label
  source: kubernetes/kubernetes pkg/scheduler/framework/plugins/nodeaffinity/node_affinity.go
  severity: critical
  site: [scheduler, node]
  role: cause
  certain: true
  speakers: any
  superseded_by: [sched-insufficient, sched-request-exceeds-largest-node, extended-resource-missing, sched-untolerated-taint, sched-node-selector-none, sched-anti-affinity-replicas-gt-nodes, sched-topology-spread, sched-volume-node-affinity, hostport-conflict, pvc-unbound, node-cordoned, coredns-pending-no-cni]
  patterns:
    - '0/{count} nodes are available: … Insufficient {resource}, … node(s) didn''t match node selector'
    - '0/{count} nodes are available: … Insufficient {resource}, … node(s) didn''t match Pod''s node affinity/selector'
    - '0/{count} nodes are available: … node(s) didn''t match Pod''s node affinity/selector, … Insufficient {resource}'
    - '0/{count} nodes are available: … node(s) didn''t match node selector, … Insufficient {resource}'
  brief: ['Not enough {resource}', '{resource} 不足']
  en:
    title: 'nodes that match the pod''s selector do not have enough {resource}'
    why: 'On these nodes, the pod''s {resource} request exceeds what other pods have left unreserved.'
    fix: Lower the request, add a node with matching labels, or broaden the node selector.
  zh:
    title: '符合 Pod 选择算符的节点没有足够的 {resource}'
    why: '在这些节点上，Pod 的 {resource} 请求量超过了其他 Pod 预留后的剩余量。'
    fix: 降低请求量、添加带有这些标签的节点，或在节点选择算符中放宽范围。
  next:
    - kubectl describe nodes
    - kubectl describe {object}
  samples:
    - "0/4 nodes are available: 1 Insufficient memory, 3 node(s) didn't match node selector."

- id: no-node-with-device
  source: kubernetes/kubernetes pkg/scheduler/framework/plugins/noderesources/fit.go
  severity: critical
  site: [scheduler, node]
  role: cause
  speakers: any
  superseded_by: [sched-insufficient, sched-request-exceeds-largest-node, extended-resource-missing, sched-untolerated-taint, sched-node-selector-none, sched-anti-affinity-replicas-gt-nodes, sched-topology-spread, sched-volume-node-affinity, hostport-conflict, pvc-unbound, node-cordoned, coredns-pending-no-cni]
  patterns:
    - '0/{count} nodes are available: … Insufficient {vendor}.{domain}/{device}'
  brief: [Not enough devices, 设备不足]
  en:
    title: 'no eligible node has enough {vendor}.{domain}/{device} available'
    why: Too few devices are free on any one node, or no node advertises any, for example because the device plugin is not running.
    fix: If a node has the hardware but `kubectl describe nodes` shows none under Allocatable, install or repair the device plugin. Otherwise lower the request, wait for a device to be released, or add a node.
  zh:
    title: '没有符合条件的节点有足够的可用 {vendor}.{domain}/{device}'
    why: 每个节点上的空闲设备都不够，或没有节点上报该设备，例如设备插件没有运行。
    fix: 如果节点有该硬件，但 `kubectl describe nodes` 的 Allocatable 中没有，请安装或修复设备插件。否则请降低请求量、等待设备释放，或添加节点。
  next:
    - kubectl describe nodes
  samples:
    - '0/3 nodes are available: 3 Insufficient nvidia.com/gpu. preemption: 0/3 nodes are available: 3 No preemption victims found for incoming pod.'

- id: nodes-full-of-pods
  source: kubernetes/kubernetes pkg/scheduler/framework/plugins/noderesources/fit.go
  severity: critical
  site: [scheduler, node]
  role: cause
  certain: true
  speakers: any
  superseded_by: [sched-insufficient, sched-request-exceeds-largest-node, extended-resource-missing, sched-untolerated-taint, sched-node-selector-none, sched-anti-affinity-replicas-gt-nodes, sched-topology-spread, sched-volume-node-affinity, hostport-conflict, pvc-unbound, node-cordoned, coredns-pending-no-cni]
  patterns:
    - '0/{count} nodes are available: … Too many pods'
    - '0/{count} nodes are available: … Insufficient pods'
    - 'Too many pods'
  brief: [Nodes at their pod limit, 节点已达 Pod 上限]
  en:
    title: one or more nodes have reached their maximum number of pods
    why: The default limit is 110 pods per node. On Amazon EKS, it usually depends on how many IP addresses the instance type supports.
    fix: Add a node, remove unneeded pods, or raise maxPods. On EKS, use larger instances or prefix delegation.
  zh:
    title: 一个或多个节点上的 Pod 数量已达到上限
    why: 默认上限为每个节点 110 个 Pod。在 Amazon EKS 上，上限通常取决于实例类型支持的 IP 地址数。
    fix: 添加节点、移除不需要的 Pod，或调高 maxPods。在 EKS 上可使用更大的实例或前缀委派。
  next:
    - run: kubectl get pods -A -o wide
      en: how many pods run on each node
      zh: 各节点上运行的 Pod 数量
  samples:
    - '0/2 nodes are available: 2 Too many pods. preemption: 0/2 nodes are available: 2 No preemption victims found for incoming pod.'

- id: no-node-with-free-port
  source: kubernetes/kubernetes pkg/scheduler/framework/plugins/nodeports/node_ports.go
  severity: critical
  site: [scheduler, node]
  role: cause
  certain: true
  speakers: any
  superseded_by: [sched-insufficient, sched-request-exceeds-largest-node, extended-resource-missing, sched-untolerated-taint, sched-node-selector-none, sched-anti-affinity-replicas-gt-nodes, sched-topology-spread, sched-volume-node-affinity, hostport-conflict, pvc-unbound, node-cordoned, coredns-pending-no-cni]
  patterns: "didn't have free ports for the requested pod ports"
  unless: [trigger scale-up]
  brief: [Host port is in use, 主机端口被占用]
  en:
    title: the host port that the pod requests is already in use
    why: With `hostPort` or `hostNetwork`, only one pod per node can use a port. This limits replicas to one per node, and can block a rollout while the old pod holds the port.
    fix: Use a Service instead of hostPort if possible. Otherwise use a DaemonSet, or set maxSurge to 0 so that the old pod stops first, which causes brief downtime with one replica.
  zh:
    title: Pod 所需的主机端口已被占用
    why: 使用 `hostPort` 或 `hostNetwork` 时，每个节点上一个端口只能供一个 Pod 使用。因此每个节点最多运行一个副本，旧 Pod 占用端口时还可能阻塞滚动更新。
    fix: 尽量用 Service 代替 hostPort。否则请使用 DaemonSet，或把 maxSurge 设为 0 让旧 Pod 先停止，单副本时这会造成短暂中断。
  next:
    - run: kubectl get pods -A -o wide
      en: which node each pod runs on
      zh: 各 Pod 所在的节点
  samples:
    - "0/1 nodes are available: 1 node(s) didn't have free ports for the requested pod ports."

# Nodes that take no pods.

- id: nodes-cordoned
  source: kubernetes/kubernetes pkg/scheduler/framework/plugins/nodeunschedulable/node_unschedulable.go
  severity: critical
  site: [scheduler, node]
  role: cause
  certain: true
  speakers: any
  superseded_by: [sched-insufficient, sched-request-exceeds-largest-node, extended-resource-missing, sched-untolerated-taint, sched-node-selector-none, sched-anti-affinity-replicas-gt-nodes, sched-topology-spread, sched-volume-node-affinity, hostport-conflict, pvc-unbound, node-cordoned, coredns-pending-no-cni]
  patterns:
    - '0/{count} nodes are available: {cordoned} node(s) were unschedulable'
    - 'node(s) were unschedulable'
    - 'node.kubernetes.io/unschedulable'
  unless: [trigger scale-up, Insufficient, affinity, 'key:']
  en:
    title: cordoned nodes do not accept new pods
    why: The nodes were cordoned by `kubectl cordon`, a drain or an upgrade. Cordoning alone does not affect running pods.
    fix: Run `kubectl uncordon` on the nodes when maintenance is complete.
  zh:
    title: '节点已标记为不可调度，不接收新的 Pod'
    why: 节点被 `kubectl cordon`、排空操作或升级标记为不可调度。仅做此标记不影响正在运行的 Pod。
    fix: 维护结束后执行 `kubectl uncordon`。
  next:
    - kubectl get nodes
  samples:
    - '0/2 nodes are available: 2 node(s) were unschedulable. preemption: 0/2 nodes are available: 2 Preemption is not helpful for scheduling.'

- id: taint-not-tolerated
  source: kubernetes/kubernetes pkg/scheduler/framework/plugins/tainttoleration/taint_toleration.go
  severity: critical
  site: [scheduler, node]
  role: cause
  certain: true
  speakers: any
  superseded_by: [sched-insufficient, sched-request-exceeds-largest-node, extended-resource-missing, sched-untolerated-taint, sched-node-selector-none, sched-anti-affinity-replicas-gt-nodes, sched-topology-spread, sched-volume-node-affinity, hostport-conflict, pvc-unbound, node-cordoned, coredns-pending-no-cni]
  patterns:
    - 'node(s) had untolerated taint'
    - "node(s) had taints that the pod didn't tolerate"
    - 'node(s) had taint … that the pod'
    - 'had untolerated taint'
    - 'that the pod didn''t tolerate'
  unless: [trigger scale-up]
  brief: [Untolerated taint, 未容忍的污点]
  en:
    title: one or more nodes have a taint that the pod does not tolerate
    why: Taints mark control plane nodes, nodes reserved for certain workloads, and unhealthy nodes.
    fix: Check the node taints. Add a toleration if the pod should run there; otherwise add a worker node. For a not-ready or pressure taint, repair the node.
  zh:
    title: 一个或多个节点带有该 Pod 不容忍的污点
    why: 控制平面节点、专用于某些工作负载的节点以及出现故障的节点都带有污点。
    fix: 查看节点的污点。如果 Pod 应在那里运行，请添加容忍度；否则请添加工作节点，或在污点为 not-ready 或 pressure 时修复节点。
  next:
    - run: kubectl get nodes -o custom-columns='NAME:.metadata.name,TAINTS:.spec.taints[*].key'
      en: the taints of each node
      zh: 各节点的污点
  samples:
    - '0/2 nodes are available: 2 node(s) had untolerated taint(s). preemption: 0/2 nodes are available: 2 Preemption is not helpful for scheduling.'
    - "0/1 nodes are available: 1 node(s) had taints that the pod didn't tolerate."

- id: taint-control-plane-only
  source: kubernetes/kubernetes pkg/scheduler/framework/plugins/tainttoleration/taint_toleration.go
  severity: critical
  site: [scheduler, node]
  role: cause
  certain: true
  speakers: any
  superseded_by: [sched-insufficient, sched-request-exceeds-largest-node, extended-resource-missing, sched-untolerated-taint, sched-node-selector-none, sched-anti-affinity-replicas-gt-nodes, sched-topology-spread, sched-volume-node-affinity, hostport-conflict, pvc-unbound, node-cordoned, coredns-pending-no-cni]
  patterns:
    - 'node(s) had untolerated taint … node-role.kubernetes.io/control-plane'
    - 'node(s) had untolerated taint … node-role.kubernetes.io/master'
    - 'node(s) had taint … node-role.kubernetes.io/control-plane'
    - 'node(s) had taint … node-role.kubernetes.io/master'
  unless: [trigger scale-up, Insufficient, affinity, not-ready, unreachable, volume, uninitialized]
  brief: [Untolerated taint, 未容忍的污点]
  en:
    title: the pod does not tolerate the control plane taint, and no other node is available
    why: Control plane nodes are tainted to keep application pods off them.
    fix: Add a worker node, or check why the existing workers were rejected. In a single-node test cluster, remove the taint with `kubectl taint nodes --all node-role.kubernetes.io/control-plane-` (on older clusters, the key ends in master).
  zh:
    title: Pod 不容忍控制平面污点，且没有其他可用节点
    why: 控制平面节点带有污点，以免应用 Pod 调度到其上。
    fix: 添加工作节点，或查明现有工作节点为何被排除。在单节点测试集群中，可用 `kubectl taint nodes --all node-role.kubernetes.io/control-plane-` 去掉污点（旧集群中该键以 master 结尾）。
  next:
    - kubectl get nodes
  samples:
    - '0/1 nodes are available: 1 node(s) had untolerated taint {node-role.kubernetes.io/control-plane: }. preemption: 0/1 nodes are available: 1 Preemption is not helpful for scheduling.'

- id: taint-node-not-ready
  source: kubernetes/kubernetes pkg/scheduler/framework/plugins/tainttoleration/taint_toleration.go
  severity: critical
  site: [scheduler, node]
  role: cause
  speakers: any
  superseded_by: [sched-insufficient, sched-request-exceeds-largest-node, extended-resource-missing, sched-untolerated-taint, sched-node-selector-none, sched-anti-affinity-replicas-gt-nodes, sched-topology-spread, sched-volume-node-affinity, hostport-conflict, pvc-unbound, node-cordoned, coredns-pending-no-cni]
  patterns:
    - 'node(s) had untolerated taint … node.kubernetes.io/not-ready'
    - 'node(s) had taint … node.kubernetes.io/not-ready'
    - 'node(s) had untolerated taint … node.kubernetes.io/unreachable'
    - 'node(s) had taint … node.kubernetes.io/unreachable'
    - 'nodes are available: … node(s) were not ready'
    - 'predicates: … NodeNotReady'
  unless: [trigger scale-up, Insufficient]
  brief: [Nodes are not ready, 节点未就绪]
  en:
    title: the pod cannot be scheduled because nodes are not ready
    why: Usually the node's network plugin is not running, or its kubelet is down or unreachable.
    fix: Repair the node. The taint is removed automatically when the node is Ready; do not remove it manually.
  zh:
    title: 节点未就绪，Pod 无法调度
    why: 通常是节点的网络插件没有运行，或其 kubelet 已停止或不可达。
    fix: 修复节点。节点就绪后污点会自动消失，不要手动删除。
  next:
    - kubectl get nodes
    - kubectl describe nodes
  samples:
    - "0/3 nodes are available: 1 node(s) had taint {node-role.kubernetes.io/master: }, that the pod didn't tolerate, 2 node(s) had taint {node.kubernetes.io/not-ready: }, that the pod didn't tolerate."

- id: taint-node-pressure
  source: kubernetes/kubernetes pkg/scheduler/framework/plugins/tainttoleration/taint_toleration.go
  severity: critical
  site: [scheduler, node]
  role: cause
  certain: true
  speakers: any
  superseded_by: [sched-insufficient, sched-request-exceeds-largest-node, extended-resource-missing, sched-untolerated-taint, sched-node-selector-none, sched-anti-affinity-replicas-gt-nodes, sched-topology-spread, sched-volume-node-affinity, hostport-conflict, pvc-unbound, node-cordoned, coredns-pending-no-cni]
  patterns:
    - 'node(s) had untolerated taint … node.kubernetes.io/{pressure}-pressure'
    - 'node(s) had taint … node.kubernetes.io/{pressure}-pressure'
    - 'nodes are available: … node(s) had {pressure} pressure'
  unless: [trigger scale-up, Insufficient]
  brief: [Node is under pressure, 节点资源紧张]
  en:
    title: 'a node is under {pressure} pressure and does not accept the pod'
    why: 'The node stays tainted for as long as the kubelet reports {pressure} pressure.'
    fix: 'Reduce {pressure} usage on the node. The taint is removed automatically a few minutes later.'
  zh:
    title: '节点存在 {pressure} 压力，不接收该 Pod'
    why: kubelet 报告存在 {pressure} 压力，在此期间节点会带有污点。
    fix: '降低节点上的 {pressure} 用量。几分钟后污点会自动移除。'
  next:
    - kubectl describe nodes
  samples:
    - '0/1 nodes are available: 1 node(s) had untolerated taint {node.kubernetes.io/disk-pressure: }.'

- id: taint-being-removed
  source: kubernetes/autoscaler cluster-autoscaler/utils/taints/taints.go; kubernetes-sigs/karpenter pkg/apis/v1/taints.go
  severity: warning
  site: [scheduler, node]
  role: cause
  certain: true
  speakers: any
  patterns:
    - 'ToBeDeletedByClusterAutoscaler'
    - 'node(s) had untolerated taint … karpenter.sh/disrupted'
    - 'node(s) had untolerated taint … karpenter.sh/disruption'
  unless: [trigger scale-up, Insufficient]
  en:
    title: the autoscaler is removing a node, so it accepts no new pods
    why: The autoscaler taints a node before draining it.
    fix: Wait for the pod to be scheduled elsewhere. If it stays Pending, check its autoscaler events.
  zh:
    title: 自动扩缩器正在移除节点，该节点不再接收新的 Pod
    why: 自动扩缩器会在排空节点之前为其添加污点。
    fix: 等待 Pod 调度到其他节点。如果一直处于 Pending，请查看其自动扩缩器事件。
  next:
    - kubectl get nodes
  samples:
    - '0/2 nodes are available: 2 node(s) had untolerated taint {ToBeDeletedByClusterAutoscaler: 1766052672}.'

- id: taint-network-agent
  source: unconfirmed
  severity: warning
  site: [scheduler, node]
  role: cause
  certain: true
  speakers: any
  patterns:
    - 'node.cilium.io/agent-not-ready'
    - 'node(s) had untolerated taint … node.kubernetes.io/network-unavailable'
    - 'node(s) had taint … node.kubernetes.io/network-unavailable'
  unless: [trigger scale-up, Insufficient]
  en:
    title: a node is tainted until its pod network is ready
    why: The taint is removed when networking is ready on the node, which can take a minute or two on a new node.
    fix: 'If the taint remains, check the network plugin''s pod on that node. Also check the component that removes it: the Cilium operator or, with cloud routes, the cloud controller manager.'
  zh:
    title: 节点带有污点，需等待其 Pod 网络就绪
    why: 节点的网络就绪后污点会被移除，新节点可能需要一两分钟。
    fix: 如果污点一直存在，请检查该节点上网络插件的 Pod，以及负责移除污点的组件：Cilium Operator，或使用云路由时的云控制器管理器。
  next:
    - kubectl get pods -n kube-system -o wide
  samples:
    - '0/2 nodes are available: 2 node(s) had untolerated taint {node.cilium.io/agent-not-ready: }.'

# Labels.

- id: no-node-with-labels
  source: kubernetes/kubernetes pkg/scheduler/framework/plugins/nodeaffinity/node_affinity.go
  severity: critical
  site: [scheduler, node]
  role: cause
  speakers: any
  superseded_by: [sched-insufficient, sched-request-exceeds-largest-node, extended-resource-missing, sched-untolerated-taint, sched-node-selector-none, sched-anti-affinity-replicas-gt-nodes, sched-topology-spread, sched-volume-node-affinity, hostport-conflict, pvc-unbound, node-cordoned, coredns-pending-no-cni]
  patterns:
    - "node(s) didn't match Pod's node affinity/selector"
    - "node(s) didn't match node selector"
    - "node(s) didn't match Pod's node affinity"
    - "node(s) didn't match scheduler-enforced node affinity"
    - 'didn''t match Pod''s node affinity/selector'
    - 'didn''t match node selector'
  unless: [trigger scale-up, Predicate]
  brief: [No node matches, 没有匹配的节点]
  en:
    title: no available node matches the pod's node selector or affinity
    why: Usually a label is misspelled, or the matching node group is missing.
    fix: Compare the node labels with the pod's selector. Add the label with `kubectl label node`, or correct the selector in the workload.
  zh:
    title: 没有可用节点符合 Pod 的节点选择算符或亲和性
    why: 通常是标签拼写有误，或缺少匹配的节点组。
    fix: 对照节点的标签与 Pod 的要求。用 `kubectl label node` 为节点添加标签，或在工作负载中修正选择算符。
  next:
    - run: kubectl get nodes --show-labels
      en: which labels each node has
      zh: 各节点的标签
    - run: kubectl get pod {pod} -o jsonpath='{.spec.nodeSelector} {.spec.affinity.nodeAffinity}'
      en: which labels the pod requires
      zh: Pod 要求的标签
  variants:
    - when: {contains: ['scheduler-enforced']}
      brief: [No node matches, 没有匹配的节点]
      certain: true
      en:
        title: 'no available node matches the node affinity of the pod''s scheduler profile'
        why: 'The scheduler profile applies addedAffinity to all its pods. This rule does not appear in the pod spec.'
        fix: 'Compare the node labels with addedAffinity in the scheduler configuration. Label a node, or set a different schedulerName in the workload.'
      zh:
        title: '没有可用节点符合 Pod 所用调度器配置的节点亲和性'
        why: '该调度器配置会对其所有 Pod 应用 addedAffinity。此规则不会出现在 Pod 规约中。'
        fix: '对照节点标签与调度器配置中的 addedAffinity。为节点添加标签，或在工作负载中设置其他 schedulerName。'
  samples:
    - "0/3 nodes are available: 3 node(s) didn't match Pod's node affinity/selector. preemption: 0/3 nodes are available: 3 Preemption is not helpful for scheduling."

- id: no-node-of-that-name
  source: kubernetes/kubernetes pkg/scheduler/framework/plugins/nodename/node_name.go
  severity: critical
  site: [scheduler, node]
  role: cause
  speakers: any
  superseded_by: [sched-insufficient, sched-request-exceeds-largest-node, extended-resource-missing, sched-untolerated-taint, sched-node-selector-none, sched-anti-affinity-replicas-gt-nodes, sched-topology-spread, sched-volume-node-affinity, hostport-conflict, pvc-unbound, node-cordoned, coredns-pending-no-cni]
  patterns: "node(s) didn't match the requested node name"
  unless: [trigger scale-up]
  en:
    title: the pod's nodeName does not match the nodes that were checked
    why: spec.nodeName pins the pod to one node and bypasses the default scheduler, so this message usually comes from a kubelet or a scheduling simulation. It does not show whether the named node exists.
    fix: Remove nodeName from the workload, or set it to a name listed by `kubectl get nodes`.
  zh:
    title: Pod 的 nodeName 与被检查的节点不符
    why: spec.nodeName 把 Pod 固定在一个节点上并绕过默认调度器，因此这条消息通常来自 kubelet 或调度模拟。它不能说明所指定的节点是否存在。
    fix: 从工作负载中去掉 nodeName，或按 `kubectl get nodes` 显示的名称填写。
  next:
    - kubectl get nodes
  samples:
    - "0/3 nodes are available: 3 node(s) didn't match the requested node name."

- id: node-lacks-features
  source: kubernetes/kubernetes pkg/scheduler/framework/plugins/nodedeclaredfeatures/nodedeclaredfeatures.go
  severity: critical
  site: [scheduler, node]
  role: cause
  speakers: any
  patterns:
    - "node(s) didn't match Pod's required features"
    - 'Pod requires node features that are not available: {feature...}'
  unless: [trigger scale-up]
  en:
    title: the nodes lack a feature that the pod requires
    why: Usually the kubelets are too old to support the feature, or have its feature gate disabled. Some features also need support from the container runtime.
    fix: Upgrade the kubelets or the container runtime, enable the feature gate, or remove the setting from the pod.
  zh:
    title: '节点缺少该 Pod 所需的特性'
    why: 通常是 kubelet 版本过旧而不支持该特性，或禁用了相应的特性门控。有些特性还需要容器运行时支持。
    fix: 升级 kubelet 或容器运行时、启用该特性门控，或从 Pod 中移除该设置。
  next:
    - kubectl get nodes
  samples:
    - "0/3 nodes are available: 3 node(s) didn't match Pod's required features."

# Other pods.

- id: anti-affinity-leaves-no-node
  source: kubernetes/kubernetes pkg/scheduler/framework/plugins/interpodaffinity/filtering.go
  severity: critical
  site: [scheduler, node]
  role: cause
  speakers: any
  superseded_by: [sched-insufficient, sched-request-exceeds-largest-node, extended-resource-missing, sched-untolerated-taint, sched-node-selector-none, sched-anti-affinity-replicas-gt-nodes, sched-topology-spread, sched-volume-node-affinity, hostport-conflict, pvc-unbound, node-cordoned, coredns-pending-no-cni]
  patterns:
    - "0/{count} nodes are available: … node(s) didn't match pod anti-affinity rules"
    - "node(s) didn't satisfy existing pods anti-affinity rules"
    - "0/{count} nodes are available: … node(s) didn't match pod affinity/anti-affinity"
    - 'didn''t match pod anti-affinity rules'
  unless: [trigger scale-up]
  brief: [Blocked by affinity rules, 被亲和性规则阻止]
  en:
    title: pod anti-affinity or affinity rules exclude the available nodes
    why: Usually required anti-affinity keeps matching pods on separate nodes or zones. If each one already has a replica, even a rollout's extra pod cannot be scheduled. "existing pods" means that the rule belongs to pods already there; "affinity/anti-affinity" can also mean an unmet affinity rule.
    fix: Run fewer replicas, add a node or zone, or relax the rule to preferredDuringSchedulingIgnoredDuringExecution.
  zh:
    title: Pod 反亲和性或亲和性规则排除了可用的节点
    why: 通常是硬性反亲和性要求匹配的 Pod 位于不同的节点或可用区。如果每处都已有副本，连滚动更新新增的 Pod 也无法调度。“existing pods”表示规则属于已在那里的 Pod；“affinity/anti-affinity”也可能表示亲和性规则未满足。
    fix: 减少副本数、增加节点或可用区，或将规则放宽为 preferredDuringSchedulingIgnoredDuringExecution。
  next:
    - run: kubectl get pods{all} -o wide
      en: which node each pod runs on
      zh: 各 Pod 所在的节点
  samples:
    - "0/3 nodes are available: 3 node(s) didn't match pod anti-affinity rules. preemption: 0/3 nodes are available: 3 No preemption victims found for incoming pod."
    - "0/3 nodes are available: 3 node(s) didn't match pod affinity/anti-affinity, 3 node(s) didn't satisfy existing pods anti-affinity rules."

- id: affinity-finds-no-pod
  source: kubernetes/kubernetes pkg/scheduler/framework/plugins/interpodaffinity/filtering.go
  severity: critical
  site: [scheduler, node]
  role: cause
  speakers: any
  superseded_by: [sched-insufficient, sched-request-exceeds-largest-node, extended-resource-missing, sched-untolerated-taint, sched-node-selector-none, sched-anti-affinity-replicas-gt-nodes, sched-topology-spread, sched-volume-node-affinity, hostport-conflict, pvc-unbound, node-cordoned, coredns-pending-no-cni]
  patterns:
    - "0/{count} nodes are available: … node(s) didn't match pod affinity rules"
    - 'didn''t match pod affinity rules'
  brief: [Blocked by pod affinity, 被 Pod 亲和性阻止]
  en:
    title: no available node satisfies the pod's affinity to other pods
    why: No pod matches the affinity rule, or the nodes where matching pods run are full or unschedulable.
    fix: Start the other workload first, check the label selector, or relax the rule to preferredDuringSchedulingIgnoredDuringExecution.
  zh:
    title: 没有可用节点满足该 Pod 对其他 Pod 的亲和性
    why: 没有 Pod 符合亲和性规则，或匹配的 Pod 所在节点已满或不可调度。
    fix: 先启动另一个工作负载并核对标签，或改用软性规则 preferredDuringSchedulingIgnoredDuringExecution。
  next:
    - run: kubectl get pods{all} --show-labels -o wide
      en: where the pods with these labels run
      zh: 带有这些标签的 Pod 在何处运行
  samples:
    - "0/3 nodes are available: 3 node(s) didn't match pod affinity rules."

- id: spread-leaves-no-node
  source: kubernetes/kubernetes pkg/scheduler/framework/plugins/podtopologyspread/plugin.go
  severity: critical
  site: [scheduler, node]
  role: cause
  speakers: any
  superseded_by: [sched-insufficient, sched-request-exceeds-largest-node, extended-resource-missing, sched-untolerated-taint, sched-node-selector-none, sched-anti-affinity-replicas-gt-nodes, sched-topology-spread, sched-volume-node-affinity, hostport-conflict, pvc-unbound, node-cordoned, coredns-pending-no-cni]
  patterns:
    - "0/{count} nodes are available: … node(s) didn't match pod topology spread constraints"
    - 'didn''t match pod topology spread constraints'
  short_why: [2]
  brief: [Blocked by topology spread, 被拓扑分布约束阻止]
  en:
    title: no available node satisfies the pod's topology spread constraints
    why: Pod counts across zones or nodes may differ by at most maxSkew. Usually the zone or node with the fewest pods cannot accept this one. There may also be fewer zones or nodes than minDomains.
    fix: 'Add capacity in the zone with the fewest pods, raise maxSkew, or lower minDomains. Alternatively, remove minDomains and set `whenUnsatisfiable: ScheduleAnyway`.'
  zh:
    title: 没有可用节点满足 Pod 的拓扑分布约束
    why: 各可用区或节点之间的 Pod 数量最多只能相差 maxSkew。通常是 Pod 最少的可用区或节点无法接收该 Pod。也可能是可用区或节点的数量少于 minDomains。
    fix: '在 Pod 最少的可用区增加容量、调高 maxSkew，或调低 minDomains。也可以移除 minDomains 并设置 `whenUnsatisfiable: ScheduleAnyway`。'
  next:
    - run: kubectl get pods{all} -o wide
      en: which node each pod runs on
      zh: 各 Pod 所在的节点
    - run: kubectl get nodes -L topology.kubernetes.io/zone
      en: the zone of each node
      zh: 各节点所在的可用区
  samples:
    - "0/6 nodes are available: 6 node(s) didn't match pod topology spread constraints."

- id: spread-label-missing
  source: kubernetes/kubernetes pkg/scheduler/framework/plugins/podtopologyspread/plugin.go
  severity: critical
  site: [scheduler, node]
  role: cause
  speakers: any
  superseded_by: [sched-insufficient, sched-request-exceeds-largest-node, extended-resource-missing, sched-untolerated-taint, sched-node-selector-none, sched-anti-affinity-replicas-gt-nodes, sched-topology-spread, sched-volume-node-affinity, hostport-conflict, pvc-unbound, node-cordoned, coredns-pending-no-cni]
  patterns: "node(s) didn't match pod topology spread constraints (missing required label)"
  unless: [trigger scale-up]
  en:
    title: the nodes lack the topologyKey label of the pod's spread constraint
    why: The topologyKey may be misspelled. On bare metal and in local clusters, zone and region labels are usually not set automatically.
    fix: Correct the topologyKey, label the nodes, or spread by kubernetes.io/hostname, which every node has.
  zh:
    title: 节点缺少 Pod 分布约束中 topologyKey 指定的标签
    why: topologyKey 可能拼写有误。在裸机和本地集群中，可用区和地域标签通常不会自动设置。
    fix: 修正 topologyKey、为节点添加标签，或改按每个节点都有的 kubernetes.io/hostname 分布。
  next:
    - run: kubectl get nodes --show-labels
      en: which nodes have the topologyKey label
      zh: 哪些节点带有 topologyKey 指定的标签
  samples:
    - "0/3 nodes are available: 3 node(s) didn't match pod topology spread constraints (missing required label)."

# Volumes.

- id: claim-unbound
  source: kubernetes/kubernetes pkg/scheduler/framework/plugins/volumebinding/volume_binding.go
  severity: critical
  site: [scheduler, storage]
  role: cause
  speakers: any
  tags: [waits-for-claim]
  superseded_by: [pvc-unbound, pvc-pending-class-missing, pvc-pending-no-class, pvc-provisioner-absent, pvc-provisioning-failed]
  patterns:
    - 'pod has unbound immediate PersistentVolumeClaims'
    - 'pod has unbound PersistentVolumeClaims'
    - 'PersistentVolumeClaim is not bound: "{claim}"'
    - 'pod has unbound immediate'
  short_why: [2]
  brief: [PVC is unbound, PVC 未绑定]
  en:
    title: the pod is waiting for a PersistentVolumeClaim to be bound
    why: This is normal briefly while a volume is provisioned. If it persists, usually the StorageClass does not exist, there is no default StorageClass, or the provisioner is not running.
    fix: Check the claim's events for the cause. The scheduler retries automatically once the claim is Bound.
  zh:
    title: Pod 正在等待 PersistentVolumeClaim 绑定
    why: 制备卷期间短暂出现属于正常。如果持续出现，通常是 StorageClass 不存在、没有默认 StorageClass，或制备器没有运行。
    fix: 从 PVC 的事件中查找原因。PVC 变为 Bound 后，调度器会自动重试。
  next:
    - kubectl describe pvc{in}
    - kubectl get storageclass
  samples:
    - '0/3 nodes are available: pod has unbound immediate PersistentVolumeClaims. preemption: 0/3 nodes are available: 3 Preemption is not helpful for scheduling.'
    - 'pod has unbound immediate PersistentVolumeClaims (repeated 2 times)'

- id: claim-missing
  source: kubernetes/kubernetes pkg/scheduler/framework/plugins/volumebinding/volume_binding.go
  severity: critical
  site: [scheduler, storage]
  role: cause
  speakers: any
  superseded_by: pvc-unbound
  patterns:
    - 'persistentvolumeclaim "{claim}" not found'
  brief: [PVC not found, 找不到 PVC]
  en:
    title: 'the pod''s PersistentVolumeClaim {claim} does not exist'
    why: The claim was never created in the pod's namespace, or was deleted.
    fix: 'Create {claim} in the pod''s namespace, or correct claimName in the workload.'
  zh:
    title: 'Pod 挂载的 PVC {claim} 不存在'
    why: Pod 引用的 PersistentVolumeClaim 在其命名空间中从未创建，或已被删除。
    fix: 在 Pod 所在的命名空间中创建 PVC {claim}，或在工作负载中修正名称。
  next:
    - kubectl get pvc{in}
  samples:
    - '0/3 nodes are available: persistentvolumeclaim "data" not found. preemption: 0/3 nodes are available: 3 Preemption is not helpful for scheduling.'

- id: claim-being-deleted
  source: kubernetes/kubernetes pkg/scheduler/framework/plugins/volumebinding/volume_binding.go
  aliases: mount-claim-being-deleted
  severity: critical
  site: [scheduler, storage]
  role: cause
  certain: true
  speakers: any
  patterns:
    - 'persistentvolumeclaim "{claim}" is being deleted'
    - 'Unable to attach or mount volumes: … error processing PVC {where}/{claim}: PVC is being deleted'
    - 'error processing PVC {where}/{claim}: PVC is being deleted'
  brief: [PVC is being deleted, PVC 正在删除]
  en:
    title: 'the claim {claim} is being deleted, so new pods cannot use it'
    why: Deletion completes once no pod is using the claim.
    fix: To keep the data, set the volume's reclaim policy to Retain before the last pod using the claim stops. Once the claim is gone, clear the volume's claimRef and recreate the claim with volumeName set to that volume; otherwise it gets a new, empty volume.
  zh:
    title: 'PVC {claim} 正在删除，新的 Pod 不能使用它'
    why: 没有 Pod 再使用该 PVC 时，删除才会完成。
    fix: 要保留数据，请在最后一个使用该 PVC 的 Pod 停止之前，把卷的回收策略设为 Retain。PVC 消失后，清除该卷的 claimRef，重新创建 PVC 并用 volumeName 指定该卷；否则会得到一个新的空卷。
  next:
    - kubectl describe pvc {claim}{in}
  samples:
    - '0/3 nodes are available: persistentvolumeclaim "data-db-0" is being deleted.'
    - 'Unable to attach or mount volumes: unmounted volumes=[data], unattached volumes=[], failed to process volumes=[data]: error processing PVC shop/data: PVC is being deleted'

- id: claim-lost-its-volume
  source: kubernetes/kubernetes pkg/scheduler/framework/plugins/volumebinding/volume_binding.go
  severity: critical
  site: [scheduler, storage]
  role: cause
  speakers: any
  superseded_by: pvc-lost
  patterns:
    - 'persistentvolumeclaim "{claim}" bound to non-existent persistentvolume "{volume}"'
    - 'node(s) unavailable due to one or more pvc(s) bound to non-existent pv(s)'
    - 'could not find v1.PersistentVolume "{volume}"'
  unless: [trigger scale-up]
  brief: [Volume not found, 找不到卷]
  en:
    title: 'the claim {claim|used by the pod} is bound to a PersistentVolume that does not exist'
    why: Usually the PersistentVolume was deleted, or was not restored with the claim. The underlying disk may still exist.
    fix: If the disk still exists, create a PersistentVolume for it and a new claim that references it. Otherwise restore from a backup.
  zh:
    title: '{claim|Pod 的 PVC} 绑定的 PersistentVolume 不存在'
    why: 通常是 PersistentVolume 已被删除，或没有随 PVC 一起恢复。底层磁盘可能仍然存在。
    fix: 如果磁盘仍在存储系统中，请为它创建 PersistentVolume，并新建指定该卷的 PVC；否则从备份恢复。
  next:
    - kubectl get pvc{in}
    - kubectl get pv
  samples:
    - '0/3 nodes are available: persistentvolumeclaim "data-db-0" bound to non-existent persistentvolume "pvc-3f6b1c9e".'

- id: claim-of-ephemeral-volume
  source: kubernetes/kubernetes pkg/scheduler/framework/plugins/volumebinding/volume_binding.go
  severity: harmless
  site: [scheduler, storage]
  role: noise
  speakers: any
  patterns: 'waiting for ephemeral volume controller to create the persistentvolumeclaim "{claim}"'
  en:
    title: 'the claim {claim} is still being created'
    why: The claim for an ephemeral volume is created just after the pod.
    fix: No action is needed. If this lasts for minutes, check whether a quota or admission policy rejects the claim.
  zh:
    title: 'PVC {claim} 正在创建'
    why: 临时卷的 PVC 会紧随 Pod 之后创建。
    fix: 无需处理。如果持续数分钟，请检查是否有配额或准入策略拒绝了该 PVC。
  samples:
    - '0/3 nodes are available: waiting for ephemeral volume controller to create the persistentvolumeclaim "web-0-scratch".'

- id: volume-on-other-node
  source: kubernetes/kubernetes pkg/scheduler/framework/plugins/volumebinding/binder.go
  severity: critical
  site: [scheduler, storage]
  role: cause
  certain: true
  speakers: any
  superseded_by: [sched-insufficient, sched-request-exceeds-largest-node, extended-resource-missing, sched-untolerated-taint, sched-node-selector-none, sched-anti-affinity-replicas-gt-nodes, sched-topology-spread, sched-volume-node-affinity, hostport-conflict, pvc-unbound, node-cordoned, coredns-pending-no-cni]
  patterns:
    - "0/{count} nodes are available: … node(s) had volume node affinity conflict"
    - "0/{count} nodes are available: … node(s) didn't match PersistentVolume's node affinity"
    - "0/{count} nodes are available: … node(s) had no available volume zone"
    - 'had volume node affinity conflict'
  brief: [Volume is tied to other nodes, 卷绑定在其他节点]
  en:
    title: the pod's volume is restricted to a zone or node where the pod cannot run
    why: A zonal disk can be used only in its zone, and a local volume only on its node.
    fix: Free up capacity in the volume's zone or on its node, or add a node in that zone. To move the data to another zone, restore it from a snapshot.
  zh:
    title: Pod 的卷被限制在 Pod 无法运行的可用区或节点
    why: 单可用区磁盘只能在所属可用区使用，本地卷只能在所属节点使用。
    fix: 在卷所在的可用区或节点上腾出容量，或在该可用区添加节点。要把数据迁到其他可用区，请从快照恢复。
  next:
    - run: kubectl get pv -o custom-columns='NAME:.metadata.name,CLAIM:.spec.claimRef.name,WHERE:.spec.nodeAffinity.required.nodeSelectorTerms[*].matchExpressions[*].values'
      en: where each volume can be used
      zh: 各个卷可用的位置
    - run: kubectl get nodes -L topology.kubernetes.io/zone
      en: the zone of each node
      zh: 各节点所在的可用区
  samples:
    - '0/3 nodes are available: 3 node(s) had volume node affinity conflict. preemption: 0/3 nodes are available: 3 Preemption is not helpful for scheduling.'

- id: volume-limit-of-nodes
  source: kubernetes/kubernetes pkg/scheduler/framework/plugins/nodevolumelimits/csi.go
  severity: critical
  site: [storage]
  role: cause
  certain: true
  speakers: any
  patterns: '0/{count} nodes are available: … node(s) exceed max volume count'
  brief: [Nodes at their volume limit, 节点已达卷数上限]
  en:
    title: at least one node has reached its limit of attached volumes
    why: Each instance type supports a limited number of volumes, which the CSI driver reports. The scheduler's message lists any other reasons that rule out the remaining nodes.
    fix: Add a node, or use an instance type with a higher limit. Check for stale VolumeAttachments.
  zh:
    title: 至少有一个节点挂接的卷数已达到上限
    why: 每种机型只能挂接一定数量的卷，CSI 驱动会上报该上限。其余节点如因其他原因被排除，调度器的消息中会列出。
    fix: 添加节点，或使用上限更高的实例类型。检查是否有残留的 VolumeAttachment。
  next:
    - run: kubectl get csinodes -o custom-columns='NAME:.metadata.name,LIMIT:.spec.drivers[*].allocatable.count'
      en: the volume limit of each node
      zh: 各节点可挂接的卷数
    - kubectl get volumeattachments
  samples:
    - '0/2 nodes are available: 2 node(s) exceed max volume count. preemption: 0/2 nodes are available: 2 No preemption victims found for incoming pod.'

- id: volume-driver-not-on-node
  source: kubernetes/kubernetes pkg/scheduler/framework/plugins/nodevolumelimits/csi.go
  severity: critical
  site: [storage]
  role: cause
  certain: true
  speakers: any
  patterns: '{driver} CSI driver is not installed on the node'
  brief: [CSI driver not registered, CSI 驱动未注册]
  en:
    title: 'the CSI driver {driver} is not registered on the nodes'
    why: Its node plugin is missing, crashing or still starting.
    fix: Check that the driver's DaemonSet has a ready pod on every node and tolerates the nodes' taints.
  zh:
    title: 'CSI 驱动 {driver} 没有在节点上注册'
    why: 其节点插件缺失、崩溃或仍在启动。
    fix: 确认驱动的 DaemonSet 在每个节点上都有就绪的 Pod，并能容忍节点的污点。
  next:
    - run: kubectl get csinodes -o custom-columns='NAME:.metadata.name,DRIVERS:.spec.drivers[*].name'
      en: which drivers each node has
      zh: 各节点上的驱动
  samples:
    - '0/3 nodes are available: 3 ebs.csi.aws.com CSI driver is not installed on the node.'

- id: no-volume-to-bind
  source: kubernetes/kubernetes pkg/scheduler/framework/plugins/volumebinding/binder.go
  severity: critical
  site: [scheduler, storage]
  role: cause
  speakers: any
  patterns: "node(s) didn't find available persistent volumes to bind"
  unless: [trigger scale-up]
  brief: [No matching volume, 没有匹配的卷]
  en:
    title: no available PersistentVolume matches the pod's claim
    why: There are no matching volumes, or they are already bound, too small or restricted to other nodes.
    fix: Create a PersistentVolume with the same StorageClass, enough capacity and the right access mode, on a node where the pod can run. If the StorageClass has a provisioner, check its allowedTopologies.
  zh:
    title: 没有与 Pod 的 PVC 匹配的可用 PersistentVolume
    why: 没有匹配的卷，或者它们已被绑定、容量不足或被限制在其他节点上。
    fix: 在 Pod 可以运行的节点上，创建 StorageClass 相同、容量足够、访问模式正确的 PersistentVolume。如果 StorageClass 有制备器，请检查其 allowedTopologies。
  next:
    - kubectl get pv
    - kubectl get pvc{in}
  samples:
    - "0/3 nodes are available: 3 node(s) didn't find available persistent volumes to bind."

- id: no-storage-left-on-nodes
  source: kubernetes/kubernetes pkg/scheduler/framework/plugins/volumebinding/binder.go
  severity: critical
  site: [scheduler, storage]
  role: cause
  speakers: any
  patterns: 'node(s) did not have enough free storage'
  unless: [trigger scale-up]
  en:
    title: the CSI driver does not report enough capacity for the new volume
    why: The claim requests more than the CSI driver reports as available for these nodes or zones, or the driver reports no capacity for them.
    fix: Request a smaller volume, or add capacity to the storage backend. If there are no CSIStorageCapacity objects, check the driver.
  zh:
    title: CSI 驱动没有上报足以创建新卷的容量
    why: PVC 的请求量超过了 CSI 驱动为这些节点或可用区上报的可用容量，或驱动没有为它们上报容量。
    fix: 申请更小的卷，或为存储后端扩容。如果没有 CSIStorageCapacity 对象，请检查驱动。
  next:
    - kubectl get csistoragecapacities -A
  samples:
    - '0/3 nodes are available: 3 node(s) did not have enough free storage.'

- id: claim-for-one-pod-only
  source: kubernetes/kubernetes pkg/scheduler/framework/plugins/volumerestrictions/volume_restrictions.go
  severity: critical
  site: [scheduler, storage]
  role: cause
  certain: true
  speakers: any
  patterns: 'PersistentVolumeClaim with ReadWriteOncePod access mode already in-use by another pod'
  brief: [PVC is in use, PVC 被占用]
  en:
    title: the ReadWriteOncePod claim is already in use by another pod
    why: Only one pod can use the claim at a time. During a rollout, the old pod holds it until it terminates.
    fix: Run one replica and set the Deployment's strategy to Recreate, which causes brief downtime on each update. To share data between pods, create a ReadWriteMany claim on storage that supports it.
  zh:
    title: ReadWriteOncePod 模式的 PVC 已被另一个 Pod 使用
    why: 该 PVC 同一时间只能供一个 Pod 使用。滚动更新时，旧 Pod 终止前会一直占用它。
    fix: 只运行一个副本，并将 Deployment 的策略设为 Recreate，每次更新会有短暂中断。要在多个 Pod 间共享数据，请在支持 ReadWriteMany 的存储上新建该模式的 PVC。
  next:
    - kubectl get pods{all}
  samples:
    - '0/3 nodes are available: 3 node(s) unavailable due to PersistentVolumeClaim with ReadWriteOncePod access mode already in-use by another pod.'

- id: disk-conflict
  source: kubernetes/kubernetes pkg/scheduler/framework/plugins/volumerestrictions/volume_restrictions.go
  severity: critical
  role: cause
  certain: true
  speakers: any
  patterns: 'node(s) had no available disk'
  unless: [trigger scale-up]
  en:
    title: another pod on the node is using the same disk
    why: Both pods reference the disk directly, and it cannot be shared in this mode.
    fix: Give each pod its own disk through a PersistentVolumeClaim.
  zh:
    title: '节点上的另一个 Pod 正在使用同一块磁盘'
    why: 两个 Pod 直接引用了同一块磁盘，而该磁盘在此模式下不能共享。
    fix: 通过 PersistentVolumeClaim 为每个 Pod 分配自己的磁盘。
  next:
    - kubectl describe {object}
  samples:
    - '0/1 nodes are available: 1 node(s) had no available disk.'

- id: volume-binding-timeout
  source: kubernetes/kubernetes pkg/scheduler/framework/plugins/volumebinding/binder.go; kubernetes/kubernetes pkg/scheduler/framework/runtime/framework.go
  severity: critical
  site: [scheduler, storage]
  role: outcome
  speakers: any
  covers: [time-limit-passed]
  patterns:
    - 'running PreBind plugin "VolumeBinding": binding volumes: {reason...}'
    - 'binding volumes: timed out waiting for the condition'
    - 'binding volumes: context deadline exceeded'
    - 'provisioning failed for PVC "{claim}"'
    - 'selectedNode annotation reset for PVC "{claim}"'
  en:
    title: the scheduler found a node but cannot bind the pod's volume
    why: 'Usually the volume was not provisioned in time: the driver failed or is slow, or the zone has no capacity. It also happens if the pod, claim or node is deleted during binding.'
    fix: Check the events of the pod's claims for the provisioner's error. The scheduler retries automatically.
  zh:
    title: 调度器已找到节点，但无法绑定 Pod 的卷
    why: 通常是卷未能及时制备：驱动出错或过慢，或者该可用区没有容量。绑定期间 Pod、PVC 或节点被删除时也会出现。
    fix: 从 Pod 的 PVC 事件中查找制备器的错误。调度器会自动重试。
  next:
    - kubectl describe pvc{in}
  samples:
    - 'running PreBind plugin "VolumeBinding": binding volumes: timed out waiting for the condition'

# Gates, groups and dynamic resources.

- id: scheduling-gated
  source: kubernetes/kubernetes pkg/registry/core/pod/strategy.go
  severity: info
  site: [scheduler]
  role: state
  speakers: any
  patterns:
    - 'Scheduling is blocked due to non-empty scheduling gates'
    - 'waiting for scheduling gates: {gates...}'
  en:
    title: the pod is held by a scheduling gate
    why: A controller, such as Kueue, removes the gate when the pod is allowed to run.
    fix: Wait for the gate to be removed. If the pod stays gated, check the controller that owns the gate in spec.schedulingGates.
  zh:
    title: Pod 被调度门控暂停调度
    why: 某个控制器（例如 Kueue）让 Pod 等待，允许运行时才移除门控。
    fix: 等待门控被移除。如果 Pod 一直被门控阻止，请检查 spec.schedulingGates 中该门控所属的控制器。
  next:
    - run: kubectl get pod {pod} -o jsonpath='{.spec.schedulingGates}'
      en: which gates are set
      zh: 设置了哪些门控
  samples:
    - 'Scheduling is blocked due to non-empty scheduling gates'

- id: gang-incomplete
  source: kubernetes/kubernetes pkg/scheduler/framework/plugins/gangscheduling/gangscheduling.go
  severity: info
  role: state
  speakers: any
  patterns:
    - 'waiting for minCount pods from a gang'
    - "waiting for pods's pod group \"{group}\" to appear in scheduling queue"
  en:
    title: the pod is waiting for the rest of its pod group
    why: The PodGroup does not exist yet, or fewer than minCount of its pods have been created or can be scheduled.
    fix: Check that the PodGroup and all of its pods exist, and that the cluster has capacity for them all at once.
  zh:
    title: 'Pod 在等待同组的其他 Pod'
    why: PodGroup 尚不存在，或已创建、可调度的 Pod 少于 minCount。
    fix: 确认 PodGroup 及其所有 Pod 都已存在，且集群能同时容纳它们。
  next:
    - kubectl get pods{all}
  samples:
    - 'waiting for minCount pods from a gang to appear in scheduling queue'

- id: volcano-gang-waits
  source: unconfirmed
  severity: warning
  role: state
  speakers: any
  patterns:
    - 'tasks in gang unschedulable: {reason...}'
  en:
    title: Volcano cannot schedule enough of the group's pods at once
    why: 'Volcano reports: {reason}.'
    fix: Check that at least minAvailable pods exist and that the queue has quota for them. Then free up capacity, or lower minAvailable. Delete the PodGroup if its job has finished.
  zh:
    title: Volcano 无法同时调度该组中足够数量的 Pod
    why: 'Volcano 报告：{reason}。'
    fix: 确认至少存在 minAvailable 个 Pod，且队列有足够的配额，然后腾出容量或降低 minAvailable。如果作业已结束，请删除 PodGroup。
  next:
    - kubectl get podgroups{all}
    - kubectl describe nodes
  samples:
    - '3/3 tasks in gang unschedulable: pod group is not ready, 3 Pending, 3 minAvailable'

- id: kueue-waits-for-quota
  source: kubernetes-sigs/kueue pkg/scheduler/flavorassigner/flavorassigner.go
  severity: info
  role: cause
  certain: true
  speakers: any
  patterns:
    - "couldn't assign flavors to pod set {podset}: insufficient unused quota for {resource} in flavor {flavor}, {missing} more needed"
    - "couldn't assign flavors to pod set {podset}: insufficient unused quota for {resource}"
  en:
    title: 'the job is queued in Kueue until enough {resource} quota is free'
    why: Kueue admits the job automatically when quota becomes available.
    fix: Wait, stop other jobs, or raise nominalQuota in the ClusterQueue.
  zh:
    title: '作业在 Kueue 中排队，等待足够的 {resource} 配额'
    why: 配额可用时，Kueue 会自动准入该作业。
    fix: 等待、停止其他作业，或调高 ClusterQueue 的 nominalQuota。
  next:
    - kubectl get workloads{all}
    - kubectl get clusterqueues
  samples:
    - "couldn't assign flavors to pod set main: insufficient unused quota for cpu in flavor default-flavor, 2 more needed"

- id: kueue-never-fits
  source: kubernetes-sigs/kueue pkg/scheduler/flavorassigner/flavorassigner.go
  severity: critical
  role: wrapper
  speakers: any
  patterns:
    - "couldn't assign flavors to pod set {podset}: insufficient quota for {resource}"
    - "couldn't assign flavors to pod set {podset}: {reason...}"
  en:
    title: Kueue cannot assign a resource flavor to the job
    why: 'Usually the pod set {podset} requests more {resource|resources} than the ClusterQueue can ever provide. The queue may also not cover a requested resource, or no flavor may match the pods'' tolerations and node affinity.'
    fix: For insufficient quota, lower the request, split the job, or raise nominalQuota in the ClusterQueue. Otherwise check its coveredResources and the flavors' taints and node labels.
  zh:
    title: Kueue 无法为作业分配 ResourceFlavor
    why: '通常是 Pod 集合 {podset} 请求的 {resource|资源} 超过了 ClusterQueue 所能提供的上限。也可能是队列不包含所请求的资源，或没有 flavor 符合 Pod 的容忍度和节点亲和性。'
    fix: 配额不足时，请降低请求量、拆分作业，或调高 ClusterQueue 的 nominalQuota。否则请检查其 coveredResources，以及各 flavor 的污点和节点标签。
  next:
    - kubectl get clusterqueues
    - kubectl describe workloads{all}
  samples:
    - "couldn't assign flavors to pod set main: insufficient quota for memory in flavor default, previously considered podsets requests (0) + current podset request (6Gi) > maximum capacity (4Gi)"

- id: device-class-missing
  source: kubernetes/kubernetes pkg/scheduler/framework/plugins/dynamicresources/dynamicresources.go
  severity: critical
  role: cause
  certain: true
  speakers: any
  patterns: 'device class {class} does not exist'
  short_why: [2]
  en:
    title: 'the DeviceClass {class} requested by the pod does not exist'
    why: DeviceClasses are usually installed with the DRA driver. The driver is missing or uses a different class name.
    fix: Install the DRA driver, or correct deviceClassName in the claim.
  zh:
    title: 'Pod 请求的 DeviceClass {class} 不存在'
    why: DeviceClass 通常随 DRA 驱动一起安装。驱动没有安装，或使用了其他 DeviceClass 名称。
    fix: 安装 DRA 驱动，或在 ResourceClaim 中修正 deviceClassName。
  next:
    - kubectl get deviceclasses
  samples:
    - '0/3 nodes are available: 3 request gpu: device class gpu.nvidia.com does not exist.'

- id: devices-not-allocatable
  source: kubernetes/kubernetes pkg/scheduler/framework/plugins/dynamicresources/dynamicresources.go
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'cannot allocate all claims'
    - 'resourceclaim not available on the node'
    - 'ResourceClaim not available on the node'
  en:
    title: no node has available devices for the pod's ResourceClaims
    why: The devices are already allocated, do not match the claim's selectors, or are not published because the driver is not running. A claim that is already allocated restricts the pod to nodes that can access its devices.
    fix: Compare the devices in the ResourceSlices with the claim's selectors. For an allocated claim, check the node selector in status.allocation.
  zh:
    title: 没有节点能为 Pod 的 ResourceClaim 提供可用设备
    why: 设备已被分配、不符合 ResourceClaim 的选择算符，或因驱动没有运行而未发布。已分配的 ResourceClaim 会把 Pod 限制在能访问其设备的节点上。
    fix: 对照 ResourceSlice 中的设备与 ResourceClaim 的选择算符。如果 ResourceClaim 已分配，请检查 status.allocation 中的节点选择算符。
  next:
    - kubectl get resourceclaims{all}
    - kubectl get resourceslices
  samples:
    - '0/3 nodes are available: 3 cannot allocate all claims.'

- id: resource-claim-missing
  source: kubernetes/kubernetes pkg/controller/resourceclaim/controller.go
  severity: critical
  role: cause
  certain: true
  speakers: any
  patterns:
    - 'resourceclaim "{claim}" not found'
    - 'resourceclaim.resource.k8s.io "{claim}" not found'
    - 'resource claim template "{claim}": … not found'
  en:
    title: 'the ResourceClaim or template {claim} does not exist'
    why: The pod requests a device through a claim or template that is missing from its namespace.
    fix: 'Create {claim} in the pod''s namespace, or correct the name under resourceClaims.'
  zh:
    title: 'ResourceClaim 或模板 {claim} 不存在'
    why: Pod 通过 ResourceClaim 或模板请求设备，而其命名空间中没有该对象。
    fix: 在 Pod 所在的命名空间中创建 {claim}，或在 resourceClaims 中修正名称。
  next:
    - kubectl get resourceclaims{all}
    - kubectl get resourceclaimtemplates{all}
  samples:
    - '0/3 nodes are available: resourceclaim "gpu" not found.'

- id: resource-claim-busy
  source: kubernetes/kubernetes pkg/scheduler/framework/plugins/dynamicresources/dynamicresources.go
  severity: warning
  role: cause
  speakers: any
  patterns:
    - 'nodes are available: … resourceclaim in use'
    - 'resourceclaim in use'
    - 'resource claim {claim} is in the process of being allocated'
    - 'waiting for dynamic resource controller to create the resourceclaim'
    - 'resourceclaim "{claim}" is being deleted'
  en:
    title: the pod's ResourceClaim is in use or not ready
    why: The claim has reached its limit of reservations by other pods, or is still being created, allocated or deleted.
    fix: Wait briefly. If the pod stays Pending, check status.reservedFor in the claim.
  zh:
    title: 'Pod 的 ResourceClaim 正被使用或尚未就绪'
    why: 其他 Pod 对该 ResourceClaim 的预留已达上限，或它仍在创建、分配或删除中。
    fix: 稍等片刻。如果 Pod 一直处于 Pending，请查看 ResourceClaim 的 status.reservedFor。
  next:
    - kubectl get resourceclaims{all}
  samples:
    - '0/3 nodes are available: 3 resourceclaim in use.'

- id: dra-prepare-failed
  source: kubernetes/kubernetes pkg/kubelet/kuberuntime/kuberuntime_manager.go; kubernetes/kubernetes pkg/kubelet/cm/dra/manager.go
  severity: critical
  role: wrapper
  speakers: any
  patterns:
    - 'Failed to prepare dynamic resources: {reason...}'
    - 'prepare dynamic resources: {reason...}'
  en:
    title: the node cannot prepare the device allocated to the pod
    why: 'The kubelet reports: {reason}.'
    fix: Check the DRA driver's pod on that node. The kubelet retries automatically.
  zh:
    title: '节点无法准备分配给 Pod 的设备'
    why: 'kubelet 报告：{reason}。'
    fix: 检查该节点上 DRA 驱动的 Pod。kubelet 会自动重试。
  next:
    - run: kubectl get pods -A -o wide
      en: whether the driver is running on that node
      zh: 该节点上的驱动是否在运行
  variants:
    - when: {contains: ['unprepare dynamic resources']}
      en:
        title: 'the node cannot release the device allocated to the pod'
        why: 'The kubelet reports: {reason}. The pod can stay Terminating until the device is released.'
        fix: 'Check the DRA driver''s pod on that node. The kubelet retries automatically.'
      zh:
        title: '节点无法释放分配给 Pod 的设备'
        why: 'kubelet 报告：{reason}。设备释放之前，Pod 可能一直处于 Terminating。'
        fix: '检查该节点上 DRA 驱动的 Pod。kubelet 会自动重试。'
  samples:
    - 'Failed to prepare dynamic resources: prepare dynamic resources: NodePrepareResources: rpc error: code = Unavailable desc = connection error'

# Priority.

- id: pod-preempted
  source: kubernetes/kubernetes pkg/scheduler/framework/preemption/executor.go
  severity: warning
  role: cause
  certain: true
  speakers: any
  patterns:
    - 'Preempted by pod {preemptor} on node {node}'
    - 'Preempted by a pod on node {node}'
    - 'Preempted by {namespace}/{preemptor} on node {node}'
    - 'preempting to accommodate a higher priority pod'
  en:
    title: the pod was preempted by a higher-priority pod
    why: The scheduler evicts lower-priority pods when a higher-priority pod cannot otherwise be scheduled.
    fix: Add nodes, or give this workload a higher PriorityClass if it is more important. A replacement pod may stay Pending until capacity is available.
  zh:
    title: Pod 被优先级更高的 Pod 抢占
    why: 高优先级的 Pod 无法以其他方式调度时，调度器会驱逐低优先级的 Pod。
    fix: 添加节点；如果该工作负载更重要，请为它设置更高的 PriorityClass。在有可用容量之前，替代的 Pod 可能一直处于 Pending。
  next:
    - kubectl get priorityclasses
    - run: kubectl get pods{all} --field-selector status.phase=Pending
      en: which pods are still Pending
      zh: 哪些 Pod 仍处于 Pending
  samples:
    - 'Preempted by pod 0f7a3f0e-6f4c-4b52-8d2e-5d0f6a1b7c11 on node node-1'

- id: preemption-forbidden
  source: kubernetes/kubernetes pkg/scheduler/framework/plugins/defaultpreemption/default_preemption.go
  severity: info
  site: [scheduler, node]
  role: state
  speakers: any
  patterns: 'not eligible due to preemptionPolicy=Never'
  en:
    title: the pod is not allowed to preempt other pods
    why: Its PriorityClass sets preemptionPolicy to Never. This note is added whatever the reason that no node fits.
    fix: Fix the cause given before "preemption:", for example by adding capacity. Change the PriorityClass only if this pod should evict others.
  zh:
    title: 该 Pod 不能抢占其他 Pod
    why: 其 PriorityClass 将 preemptionPolicy 设为 Never。无论因何没有合适的节点，都会附上这条说明。
    fix: 解决“preemption:”之前给出的原因，例如增加容量。只有该 Pod 应当驱逐其他 Pod 时，才更换 PriorityClass。
  next:
    - kubectl get priorityclasses
  samples:
    - 'preemption: not eligible due to preemptionPolicy=Never.'

- id: preemption-no-help
  source: kubernetes/kubernetes pkg/scheduler/framework/plugins/defaultpreemption/default_preemption.go
  severity: info
  site: [scheduler, node]
  role: state
  tags: [guesses]
  speakers: any
  patterns:
    - 'Preemption is not helpful for scheduling'
    - 'No preemption victims found for incoming pod'
  unless: [trigger scale-up, are available]
  en:
    title: preemption would not help, or there are no lower-priority pods to preempt
    why: This part of the message is not the cause; the cause comes before it.
    fix: Read the part of the message before "preemption:".
  zh:
    title: 抢占无助于调度，或没有可抢占的低优先级 Pod
    why: 消息的这一部分不是原因；原因写在它前面。
    fix: 查看消息中“preemption:”之前的部分。
  next:
    - kubectl describe {object}
  samples:
    - '3 Preemption is not helpful for scheduling.'

- id: descheduler-idle
  source: unconfirmed
  severity: info
  role: state
  speakers: any
  matches_info: true
  patterns:
    - 'the cluster size is 0 or 1'
    - 'underutilized, nothing to do here'
    - 'under target utilization, nothing to do here'
  en:
    title: the descheduler has no pods to evict
    why: The descheduler needs at least two ready nodes. LowNodeUtilization also needs one below thresholds and one above targetThresholds, and by default counts requests, not actual usage.
    fix: No action is needed. If you expected evictions, check the number of ready nodes and the strategy's thresholds.
  zh:
    title: descheduler 没有要驱逐的 Pod
    why: descheduler 至少需要两个就绪节点。LowNodeUtilization 还要求一个节点低于 thresholds、一个高于 targetThresholds，且默认按请求量而不是实际用量计算。
    fix: 无需处理。如果预期会发生驱逐，请检查就绪节点的数量和该策略的阈值。
  next:
    - kubectl describe nodes
  samples:
    - 'The cluster size is 0 or 1 meaning eviction causes service disruption or degradation. So aborting..'
    - '"No node is underutilized, nothing to do here, you might tune your thresholds further"'

# Binding.

- id: pod-already-assigned
  source: kubernetes/kubernetes pkg/registry/core/pod/storage/storage.go
  severity: harmless
  role: noise
  speakers: any
  patterns:
    - 'pod {pod} is already assigned to node'
    - 'skip schedule deleting pod'
    - "is in the cache, so can't be assumed"
  en:
    title: 'the pod no longer needs scheduling'
    why: The pod is already assigned to a node or is being deleted.
    fix: No action is needed. If this repeats for many pods, check whether two schedulers are handling the same pods.
  zh:
    title: 该 Pod 已无需调度
    why: 该 Pod 已分配到节点，或正在删除。
    fix: 无需处理。如果许多 Pod 反复出现此消息，请检查是否有两个调度器在处理相同的 Pod。
  samples:
    - 'Operation cannot be fulfilled on pods/binding "web-7d4b9c6f5-x2x4z": pod web-7d4b9c6f5-x2x4z is already assigned to node "node-1"'

- id: autoscaler-group-unfit
  source: kubernetes/autoscaler cluster-autoscaler/core/scaleup/orchestrator/orchestrator.go
  severity: info
  role: cause
  certain: true
  speakers: any
  matches_info: true
  patterns:
    - 'Pod {waiting} can''t be scheduled on {group}, predicate checking error: {reason...}; predicateName='
    - 'Pod {waiting} can''t be scheduled on {group}, predicate checking error: {reason...}'
    - 'Pod {waiting} can''t be scheduled on {group}, predicate failed: {reason...}'
  en:
    title: 'the autoscaler is not scaling up {group} for {waiting}: {reason}'
    why: The pod would not fit on a new node in this group. This matters only if no other group fits.
    fix: If the pod stays Pending, compare its requests, nodeSelector, affinity and tolerations with the node groups.
  zh:
    title: 自动扩缩器不会为 {waiting} 扩大节点组 {group}：{reason}
    why: 该组的新节点同样不适合此 Pod。只有在没有其他合适的节点组时才是故障。
    fix: 如果该 Pod 一直等待，将其请求量、nodeSelector、亲和性和容忍度与各节点组核对。
  samples:
    - 'I0211 15:35:46.498813 1 scale_up.go:288] Pod tea-0 can''t be scheduled on web-nodes, predicate checking error: node(s) didn''t match Pod''s node affinity; predicateName=NodeAffinity; reasons: node(s) didn''t match Pod''s node affinity; debugInfo='

- id: autoscaler-group-in-backoff
  source: kubernetes/autoscaler cluster-autoscaler/core/scaleup/orchestrator/skippedreasons.go
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'pod didn''t trigger scale-up: … in backoff after failed scale-up'
    - 'Nodepool in backoff after failed scale-up'
  short_why: [2]
  en:
    title: the node group is in backoff after a failed scale-up
    why: By default, the autoscaler skips a node group for 5 to 30 minutes after a failure. Common causes are an exhausted quota, no capacity or a full subnet.
    fix: Find the error in the FailedToScaleUpGroup or FailedScaleUp event, or in the autoscaler's log, and fix it.
  zh:
    title: 节点组在扩容失败后处于退避状态
    why: 默认情况下，扩容失败后自动扩缩器会跳过该节点组 5 至 30 分钟。常见原因是配额用尽、没有容量或子网已满。
    fix: 在 FailedToScaleUpGroup 或 FailedScaleUp 事件中，或在自动扩缩器的日志中找到错误并修复。
  next:
    - kubectl get events -A --field-selector source=cluster-autoscaler
  samples:
    - 'pod didn''t trigger scale-up: 1 in backoff after failed scale-up, 2 node(s) didn''t match Pod''s node affinity/selector'

- id: autoscaler-addresses-used-up
  source: unconfirmed
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'Node scale up in zones … associated with this pod failed: IP space exhausted'
    - 'associated with this pod failed: IP space exhausted'
  en:
    title: no node can be added because the cluster's subnet has run out of IP addresses
    why: On GKE, each node reserves a whole block of pod addresses, so the pod range usually runs out first.
    fix: If the pod range is full, add a pod range and a node pool that uses it, or create a node pool with a lower maximum of pods per node. If the node range is full, expand the subnet's primary range.
  zh:
    title: 集群子网的 IP 地址已用尽，无法添加节点
    why: 在 GKE 上，每个节点占用一整段 Pod 地址，因此通常是 Pod 地址先用尽。
    fix: 如果 Pod 地址段已满，请添加 Pod 地址段及使用它的节点池，或新建每节点 Pod 上限更低的节点池。如果节点地址段已满，请扩大子网的主地址段。
  next:
    - kubectl get nodes
  samples:
    - 'Node scale up in zones europe-west1-b associated with this pod failed: IP space exhausted. Pod is at risk of not being scheduled.'

- id: karpenter-spread-unmet
  source: kubernetes-sigs/karpenter pkg/controllers/provisioning/scheduling/topology.go
  severity: critical
  role: cause
  speakers: any
  patterns: 'unsatisfiable topology constraint for {kind...}, key={key} (counts'
  en:
    title: 'no new node can satisfy the pod''s {kind} constraint on {key}'
    why: Usually no NodePool can provision a node in the zone or other topology domain that the constraint requires.
    fix: Allow more zones in the NodePool, or set whenUnsatisfiable to ScheduleAnyway. For affinity, use a preferred rule.
  zh:
    title: '没有新节点能满足 Pod 在 {key} 上的 {kind} 约束'
    why: 通常是没有 NodePool 能在该约束要求的可用区或其他拓扑域中创建节点。
    fix: 在 NodePool 中允许更多可用区，或将 whenUnsatisfiable 设为 ScheduleAnyway（亲和性则改用 preferred 形式）。
  next:
    - kubectl describe nodepools
    - kubectl describe {object}
  samples:
    - 'Failed to schedule pod, incompatible with nodepool "default", daemonset overhead={"cpu":"180m"}, unsatisfiable topology constraint for topology spread, key=topology.kubernetes.io/zone (counts = eu-west-1a:1, podDomains = topology.kubernetes.io/zone Exists, nodeDomains = topology.kubernetes.io/zone In [eu-west-1a])'

- id: karpenter-claim-unbound
  source: kubernetes-sigs/karpenter pkg/controllers/provisioning/scheduling/volumetopology.go
  severity: critical
  role: cause
  certain: true
  speakers: any
  patterns:
    - 'pvc with immediate volume binding mode must be bound'
  en:
    title: Karpenter cannot add a node until the pod's PVC is bound
    why: The StorageClass uses volumeBindingMode Immediate, but the claim has no volume yet.
    fix: Check the claim's events.
  zh:
    title: Pod 的 PVC 绑定之前，Karpenter 无法添加节点
    why: StorageClass 的 volumeBindingMode 为 Immediate，但 PVC 还没有卷。
    fix: 查看该 PVC 的事件。
  next:
    - kubectl describe pvc{in}
  samples:
    - 'Failed to schedule pod, failed to validate pvc, pvc with immediate volume binding mode must be bound (PersistentVolumeClaim=shop/data)'
