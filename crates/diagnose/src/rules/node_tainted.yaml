brief:
  title: [Tainted, 有污点]
en:
  summary: A node that holds the volumes of waiting pods has a taint.
  title: Node {name} has the taint {taint}, and pods wait for it
  note_taint: the taint
  note_waiting: Pending, and no untainted node has its volume
  why: This node has the volumes of {which}, which cannot be scheduled without a toleration.
  why_likely: No untainted node has the volumes of {which}, and this is the only tainted worker.
  fix: Check why the taint was set, such as for maintenance. When it is no longer needed, run `kubectl taint nodes {name} {taint}-`. If it must stay, add a toleration to the pods that belong there.
  shows: who set the taint, and when
zh:
  summary: 等待中的 Pod 的卷所在节点带有污点。
  title: 节点 {name} 带有污点 {taint}，有 Pod 在等待该节点
  note_taint: 该污点
  note_waiting: 处于 Pending，没有污点的节点上都没有它的卷
  why: '{which} 的卷在该节点上，而这些 Pod 没有相应的容忍度，无法调度。'
  why_likely: 没有污点的节点上都没有 {which} 的卷，而该节点是唯一带有污点的工作节点。
  fix: 先确认设置该污点的原因，例如维护。不再需要时，执行 `kubectl taint nodes {name} {taint}-`。如果污点必须保留，请为应在该节点运行的 Pod 添加容忍度。
  shows: 是谁在何时设置了该污点
