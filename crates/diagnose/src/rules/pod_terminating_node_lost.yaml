short_why:
  why_pods_evicted_statefulsets: [1, 3]
brief:
  title: [Node stopped reporting, 节点已停止上报]
en:
  summary: Pods on an unreachable node are stuck in Terminating.
  note_being_deleted: being deleted, on a node that is not Ready
  why_pods_evicted: The pods were evicted because {node} stopped reporting, but only its kubelet can confirm that they have stopped. Deployments create replacements on other nodes.
  why_pods_evicted_statefulsets: The pods were evicted because {node} stopped reporting, but only its kubelet can confirm that they have stopped. Deployments create replacements on other nodes. StatefulSets do not, to prevent two pods from writing to the same volume, so {which} will not be replaced until the node recovers.
  title: '{n} ‹pod|pods› on {node} ‹is|are› stuck in Terminating: the node has stopped reporting'
  fix: Bring the node back online; the pods are then removed automatically.
  shows: every pod on that node
zh:
  summary: 失联节点上的 Pod 一直处于 Terminating。
  note_being_deleted: 正在删除，所在节点未就绪
  why_pods_evicted: 节点 {node} 失联后，这些 Pod 被驱逐，但只有该节点的 kubelet 能确认它们已停止。Deployment 会在别处创建替代的 Pod。
  why_pods_evicted_statefulsets: 节点 {node} 失联后，这些 Pod 被驱逐，但只有该节点的 kubelet 能确认它们已停止。Deployment 会在别处创建替代的 Pod。StatefulSet 不会，以免两个同名 Pod 写入同一个卷：节点恢复之前，{which} 不会有替代的 Pod。
  title: 节点 {node} 失联，其上 {n} 个 Pod 停留在 Terminating
  fix: 让节点恢复在线；这些 Pod 随后会被自动移除。
  shows: 该节点上的所有 Pod
