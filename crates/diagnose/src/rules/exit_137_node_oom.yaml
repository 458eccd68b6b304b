short_why:
  why: [2]
brief:
  title: [Node is out of memory, 节点内存耗尽]
en:
  summary: A node ran out of memory and killed containers.
  note_node_ran: the node ran out of memory
  note_killed_exit: '{name} was killed (exit code 137)'
  title: Node {node} ran out of memory and its kernel killed containers
  why: The node reported running out of memory, which triggers the kernel's OOM killer. Either the node's pods use more than they request, or a process outside Kubernetes is consuming the memory.
  fix: Set memory requests close to actual usage, add missing limits, and reserve memory for the system (`systemReserved`, `kubeReserved`).
  shows_pods_use: which pods use the most memory
  shows_processes_kernel: which processes the kernel killed
zh:
  summary: 节点内存耗尽，终止了容器。
  note_node_ran: 节点内存耗尽
  note_killed_exit: '{name} 被终止（退出码 137）'
  title: 节点 {node} 内存耗尽，内核终止了容器
  why: 节点报告自身内存耗尽，内核因此终止进程。节点上的 Pod 用量超过了 requests，或有 Kubernetes 之外的进程占用内存。
  fix: 把内存 requests 设为接近实际用量，补上缺失的 limits，并为系统预留内存（`systemReserved`、`kubeReserved`）。
  shows_pods_use: 哪些 Pod 用得最多
  shows_processes_kernel: 内核终止了哪些进程
guesses: [why]
