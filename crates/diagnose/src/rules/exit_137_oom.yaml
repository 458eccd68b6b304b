brief:
  title: [Out of memory, 内存耗尽]
en:
  summary: A container ran out of memory (OOMKilled).
  note_pod_restart: the pod and its restart count
  note_container_oomkilled: the container was OOMKilled
  note_container_oomkilled_name: container {name} was OOMKilled
  note_memory_limit: the memory limit
  why_container_memory: The container has a memory limit of {limit}, above which the kernel kills one of its processes (exit code 137). If the node itself ran out of memory, there will also be SystemOOM events.
  why_container_memory_container: Container {container} has a memory limit of {limit}, above which the kernel kills one of its processes (exit code 137). If the node itself ran out of memory, there will also be SystemOOM events.
  why_kernel_killed: The kernel killed the container (usually exit code 137) because it reached its memory limit or the node ran out of memory.
  title_ran_out: '{name} ran out of memory (OOMKilled)'
  title_pods_ran: '{n} pods of {workload} ran out of memory (OOMKilled)'
  fix: Measure the container's memory usage. If it grows without bound, look for a leak. If it levels off above the limit, raise `resources.limits.memory`. Keep the JVM or Node.js heap size, or Go's GOMEMLIMIT, below the limit.
  shows_current_memory: current memory usage
  shows_limits_last: limits, last state, exit code
  why_pod_limit: The containers share the pod's memory limit of {limit} (`spec.resources`), above which the kernel kills one of their processes.
  why_not_resized: The memory limit in force is {limit}, because the resize to {wanted} has not been applied.
zh:
  summary: 容器因内存不足被终止（OOMKilled）。
  note_pod_restart: 该 Pod 及其重启次数
  note_container_oomkilled: 容器被 OOMKilled
  note_container_oomkilled_name: 容器 {name} 被 OOMKilled
  note_memory_limit: 它的上限
  why_container_memory: 容器的内存上限是 {limit}，超出时内核会终止其中的进程（退出码 137）。如果是节点自身内存耗尽，还会有 SystemOOM 事件。
  why_container_memory_container: 容器 {container} 的内存上限是 {limit}，超出时内核会终止其中的进程（退出码 137）。如果是节点自身内存耗尽，还会有 SystemOOM 事件。
  why_kernel_killed: 内核终止了它（退出码多为 137）：容器达到了内存上限，或节点内存已耗尽。
  title_ran_out: '{name} 因内存不足被终止（OOMKilled）'
  title_pods_ran: '{workload} 的 {n} 个 Pod 因内存不足被终止（OOMKilled）'
  fix: 测量容器的内存用量：如果无限增长，排查内存泄漏；稳定在上限之上，则调高 `resources.limits.memory`。JVM、Node.js 的堆和 Go 的 GOMEMLIMIT 要低于该上限。
  shows_current_memory: 当前用量
  shows_limits_last: 上限、上次状态与退出码
  why_pod_limit: 各容器共用 Pod 的内存上限 {limit}（`spec.resources`），超出时内核会终止其中的进程。
  why_not_resized: 当前生效的内存上限是 {limit}，因为调整到 {wanted} 的操作尚未生效。
guesses: [why_kernel_killed]
