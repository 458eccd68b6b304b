brief:
  low_memory: [Low on memory, 内存不足]
en:
  summary: A node is low on memory.
  low_memory_memorypressure: 'is low on memory: MemoryPressure'
  why: Available memory is below the eviction threshold (100 MiB by default). The kubelet evicts pods, starting with those that exceed their requests. New BestEffort pods are not scheduled on the node.
  fix: Find pods that use far more memory than they request, and set their requests and limits. If the usage is legitimate, the node is too small.
  shows_pods_using: the pods using the most memory
  shows_requests_limits: requests and limits compared with the node's capacity
  shows_largest_processes: the largest processes, including those outside pods
zh:
  summary: 节点内存不足。
  low_memory_memorypressure: 内存不足：MemoryPressure
  why: 可用内存低于驱逐阈值（默认 100 MiB）。kubelet 会驱逐 Pod，用量超出 requests 的先被驱逐。新的 BestEffort Pod 不会调度到这里。
  fix: 找出用量远超 requests 的 Pod，为其设置 requests 和 limits。如果用量合理，说明节点太小。
  shows_pods_using: 用量最多的 Pod
  shows_requests_limits: requests、limits 与节点容量的对比
  shows_largest_processes: 占用内存最多的进程，包括 Pod 之外的
