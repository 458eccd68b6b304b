name:
  en: kube-scheduler
  zh: kube-scheduler
synonyms: [scheduler, 调度器]
picture:
  en: "Like a dispatcher: assigns each new Pod to a node."
  zh: 调度员：给每个新 Pod 安排去处。
# Source: kubernetes.io/docs/concepts/scheduling-eviction/kube-scheduler.
what:
  en: For each unscheduled Pod, the scheduler filters out unsuitable nodes (resources, taints, affinity, volumes), scores the rest and binds the Pod to the best one. That node's kubelet then starts the Pod. One replica is the leader; the others are on standby.
  zh: 对每个还没有分配节点的 Pod，它先排除不合适的节点（资源、污点、亲和性、卷），再给剩下的打分，并记下选中的节点。真正启动容器的是那个节点上的 kubelet。多个副本中只有一个是领导者，其余待命。
check:
  en: One ready replica is enough. If new Pods stay Pending with no events, the scheduler is probably down.
  zh: 有一个副本就绪就够了。新 Pod 一直 Pending，而且没有任何事件，很可能没有调度器在工作。
without:
  en: Running Pods are not affected. New Pods stay Pending, including replacements for Pods on a failed node.
  zh: 正在运行的 Pod 不受影响。新的 Pod 会一直 Pending，为故障节点补建的 Pod 也一样。
