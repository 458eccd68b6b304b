brief:
  title_pods_failing: [Likely a node fault, 很可能是节点故障]
  title_pods_unknown: [Node probably lost or restarted, 节点很可能失联或重启过]
en:
  summary: Pods from several workloads are failing on a single node.
  note_unhealthy: unhealthy
  title_pods_failing: '{n} pods are failing on {node} and few elsewhere: the node is the likely cause'
  shows_node_conditions: the node's conditions and events
  shows_node_network: are the node's network agent and kube-proxy running?
  title_pods_unknown: '{n} pods are in an unknown state: a node was probably lost or restarted'
  shows_pods_all: are the pods all on one node?
  shows_any_node: is any node NotReady?
  why: The pods belong to {workloads} workloads, so the common cause is most likely their node's network, disk or load.
  fix: Check the node before investigating individual pods.
zh:
  summary: 多个工作负载的 Pod 只在同一个节点上出现故障。
  note_unhealthy: 状态异常
  title_pods_failing: '{node} 上有 {n} 个 Pod 出现故障，其他节点几乎没有：问题可能在该节点'
  shows_node_conditions: 它的状况与事件
  shows_node_network: 该节点的网络代理和 kube-proxy 是否正常？
  title_pods_unknown: '{n} 个 Pod 状态未知：可能有一个节点失联或重启过'
  shows_pods_all: 它们是否都在同一个节点上？
  shows_any_node: 是否有节点未就绪？
  why: 它们属于 {workloads} 个工作负载，共同点很可能是所在节点：节点的网络、磁盘或负载。
  fix: 先检查节点，再逐个排查 Pod。
guesses: [title_pods_failing, title_pods_unknown]
