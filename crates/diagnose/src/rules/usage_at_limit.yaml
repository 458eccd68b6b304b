brief:
  title_node_memory: [Memory almost full, 内存即将用尽]
  title_node_cpu: [CPU almost full, CPU 即将用尽]
  title_pod_memory: [At its memory limit, 接近内存上限]
  title_pod_cpu: [At its CPU limit, 接近 CPU 上限]
en:
  summary: A node or pod uses nearly all the CPU or memory that it may use.
  title_node_memory: 'Node {name} uses {percent}% of its memory'
  title_node_cpu: 'Node {name} uses {percent}% of its CPU'
  title_pod_memory: '{name} uses {percent}% of its memory limit'
  title_pod_cpu: '{name} uses {percent}% of its CPU limit'
  why_node_memory: When a node runs out of memory, the kubelet evicts pods or the kernel kills containers.
  why_node_cpu: On a node without spare CPU, requests get slower and probes can time out.
  why_pod_memory: A container that exceeds its memory limit is killed.
  why_pod_cpu: A container at its CPU limit is throttled, so its requests get slower.
  fix_node: Find the pods that use the most. Move some to another node, or add a node.
  fix_pod: Raise the limit, or find out why the usage is so high.
  shows_largest: which pods use the most
  shows_containers: which container uses the most
  note_usage: the measured usage
zh:
  summary: 节点或 Pod 几乎用尽了可用的 CPU 或内存。
  title_node_memory: '节点 {name} 的内存使用率为 {percent}%'
  title_node_cpu: '节点 {name} 的 CPU 使用率为 {percent}%'
  title_pod_memory: '{name} 已使用内存上限的 {percent}%'
  title_pod_cpu: '{name} 已使用 CPU 上限的 {percent}%'
  why_node_memory: 节点内存耗尽时，kubelet 会驱逐 Pod，或由内核终止容器。
  why_node_cpu: 节点没有空闲 CPU 时，请求会变慢，探针可能超时。
  why_pod_memory: 容器超出内存上限时会被终止。
  why_pod_cpu: 容器达到 CPU 上限时会被限流，请求因此变慢。
  fix_node: 找出用量最大的 Pod，把其中一部分迁移到其他节点，或增加节点。
  fix_pod: 调高上限，或查明用量为何这么高。
  shows_largest: 哪些 Pod 用量最大
  shows_containers: 哪个容器用量最大
  note_usage: 测得的用量
