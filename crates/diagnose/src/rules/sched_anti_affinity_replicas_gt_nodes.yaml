short_why:
  why_required_anti_keeps: [2]
brief:
  title: [Blocked by anti-affinity, 被反亲和性阻止]
en:
  summary: Required anti-affinity leaves no node for a pod.
  why_required_anti_keeps: Required anti-affinity keeps these pods apart. {placed} ‹pod is|pods are› already scheduled, and no other eligible node is left.
  why_required_anti_set: Required anti-affinity, set on this pod or on pods already running, excludes the nodes that would otherwise fit.
  title: blocked by anti-affinity ({sum})
  fix: Reduce replicas to the number of eligible nodes, add nodes, or change the anti-affinity from required to preferred.
zh:
  summary: 强制的 Pod 反亲和性使 Pod 没有可用节点。
  why_required_anti_keeps: 强制的反亲和性要求这些 Pod 彼此分开。已有 {placed} 个调度成功，没有其他符合条件的节点。
  why_required_anti_set: 强制的反亲和性（该 Pod 自己的，或已在节点上运行的 Pod 的）排除了其余合适的节点。
  title: 反亲和性（{sum}）
  fix: 把副本数降到符合条件的节点数，或增加节点，或把反亲和性由强制改为首选（preferred）。
