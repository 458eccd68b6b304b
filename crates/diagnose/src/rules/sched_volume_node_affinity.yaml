short_why:
  why_local_volume: [2]
brief:
  title_nodes: [Nodes at their volume limit, 节点已达卷数上限]
  title_volume: [Volume is tied to other nodes, 卷绑定在其他节点]
en:
  summary: A pod's volume is restricted to nodes where the pod cannot run.
  shows_volume_pod: which volume the pod's PVC is bound to
  shows_node_zone: the node or zone of each volume, under `Node Affinity`
  title_nodes_reached: the nodes have reached their volume limit ({sum})
  why_storage_drivers: Storage drivers limit the number of volumes per node, and every otherwise suitable node has reached its limit.
  fix_spread_pods: Spread the pods that use volumes across more nodes.
  title_volume_tied_other: its volume is tied to other nodes ({sum})
  title_volume_tied_place: its volume is tied to {place} ({sum})
  why_local_volume: A local volume is tied to its node, and a cloud disk to its zone. The pod must run where its volume is, but those nodes are full, tainted, cordoned or gone.
  fix_free_up: Free up capacity on a node that can use the volume.
  fix_uncordon: If a cordoned node can use the volume, uncordon it when its maintenance is finished.
  fix_check_node: Check that a node that can use the volume exists, and that the pod's selector and tolerations allow it.
  fix_other_node: For a cloud disk, you can also add a node in its zone. If a local volume's node is permanently lost, restore a backup to a new PVC.
  shows_closed_node: which node is cordoned or tainted
  fix_taint: If a tainted node can use the volume, remove the taint when it is no longer needed.
zh:
  shows_closed_node: 哪个节点不可调度或带有污点
  fix_taint: 如果带有污点的节点可以使用该卷，请在不再需要该污点时将其移除。
  summary: 卷只能在某些节点使用，而这些节点无法接收该 Pod。
  shows_volume_pod: 它的 PVC 绑定到哪个卷
  shows_node_zone: '`Node Affinity` 写明每个卷所属的节点或可用区'
  title_nodes_reached: 节点可挂接的卷数已达上限（{sum}）
  why_storage_drivers: 每个驱动都限制单个节点的卷数，其余条件合适的节点都已达到上限。
  fix_spread_pods: 把带卷的 Pod 分散到更多节点。
  title_volume_tied_other: 它的卷属于别的节点（{sum}）
  title_volume_tied_place: 它的卷属于 {place}（{sum}）
  why_local_volume: 本地卷固定在其节点上，云盘固定在其可用区内。Pod 必须在卷所在的位置运行，而那里的节点已满、带污点、标记为不可调度，或已不存在。
  fix_free_up: 在能使用该卷的节点上腾出空间。
  fix_uncordon: 如果被标记为不可调度的节点能使用该卷，请在维护结束后对它执行 uncordon。
  fix_check_node: 确认能使用该卷的节点存在，并且 Pod 的选择器和容忍度允许调度到该节点。
  fix_other_node: 对于云盘，也可以在其可用区内增加节点。如果本地卷的节点已永久丢失，把备份恢复到新的 PVC。
