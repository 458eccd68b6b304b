short_why:
  why: [3]
brief:
  title: [Evicts pods, 正在驱逐 Pod]
en:
  summary: A node low on disk, memory or process IDs evicted pods from several workloads.
  note_evicted_node: evicted from this node
  note_different_workload: a different workload, evicted from the same node
  title: 'Node {node} is under pressure: it evicted pods from {n} workloads'
  why: The last evicted pod was replaced within the past {minutes} min. Exceeding a pod's own limit only evicts that pod. Evictions across several workloads mean the node is low on disk, memory or process IDs, and they continue until that is fixed.
  fix: Free up the resource named in the node's conditions and the eviction messages.
  shows_diskpressure_memorypressure: DiskPressure, MemoryPressure or PIDPressure, and the events
  shows_disk_full: which disk is full, or how much memory is left
  note_replacement_pod: the replacement pod or event that dates the eviction
zh:
  summary: 节点同时驱逐了多个工作负载的 Pod：磁盘、内存或进程 ID 不足。
  note_evicted_node: 从该节点被驱逐
  note_different_workload: 另一个工作负载的 Pod，来自同一节点
  title: 节点 {node} 资源紧张：驱逐了 {n} 个工作负载的 Pod
  why: 最后一个被驱逐的 Pod 在过去 {minutes} 分钟内被替换。Pod 超出自身限制时只会单独被驱逐。多个工作负载同时被驱逐，说明节点的磁盘、内存或进程 ID 不足，解决之前驱逐会继续。
  fix: 释放不足的资源：节点的状况和被驱逐 Pod 的消息会说明是哪一种。
  shows_diskpressure_memorypressure: DiskPressure、MemoryPressure 或 PIDPressure，以及事件
  shows_disk_full: 哪个磁盘已满，或还剩多少内存
  note_replacement_pod: 表明驱逐时间的替代 Pod 或事件
