short_why:
  why_volume_removed: [2]
brief:
  title: [Stuck in Terminating, 卡在 Terminating]
en:
  summary: A PVC or volume is stuck in Terminating.
  volume_deleted_only: a volume is deleted only after its PVC
  note_being_deleted: being deleted
  note_pod_uses: a pod that uses it
  title_pvc_stuck: PVC {name} is stuck in Terminating
  why_kubernetes_io: The kubernetes.io/pvc-protection finalizer blocks deletion of a PVC while any pod uses it, to protect the data.
  fix_data_no: If the data is no longer needed, stop the workload that uses the PVC; deletion then completes automatically. Do not remove the finalizer by hand.
  shows_used_pods: 'Used By: the pods that use it'
  title_volume_stuck: Volume {name} is stuck in Terminating
  title_volumes_stuck: '{n} volumes are stuck in Terminating'
  why_volume_removed: A volume is removed only after its PVC is deleted and the driver has detached it (and, with reclaim policy Delete, deleted the disk). Either the PVC still exists or the driver is failing.
  fix_check_pvc: Check whether the PVC still exists, then check the driver's controller. Do not remove the finalizer while the volume may still be attached to a node.
  shows_volume_pvc: the volume's PVC and finalizers
  shows_volume_still: whether the volume is still attached to a node
zh:
  summary: PVC 或 PV 一直处于 Terminating。
  volume_deleted_only: 卷在其 PVC 之后才会删除
  note_being_deleted: 它正在被删除
  note_pod_uses: 使用它的 Pod
  title_pvc_stuck: PVC {name} 正在删除却没有消失
  why_kubernetes_io: 只要还有 Pod 在使用，finalizer kubernetes.io/pvc-protection 就会阻止删除 PVC，以保护数据。
  fix_data_no: 如果数据可以删除，先停止使用它的工作负载，PVC 随后会自行消失。不要手工去掉 finalizer。
  shows_used_pods: Used By：使用它的 Pod
  title_volume_stuck: 卷 {name} 正在删除却没有消失
  title_volumes_stuck: '{n} 个卷正在删除却没有消失'
  why_volume_removed: 卷会保留到其 PVC 已删除、驱动已将其分离为止；回收策略为 Delete 时，还要等驱动删除磁盘。要么 PVC 还在，要么驱动出错。
  fix_check_pvc: 先看 PVC 是否还在，再看驱动的控制器。只要节点上可能还挂接着它，就不要去掉 finalizer。
  shows_volume_pvc: 它的 PVC 与 finalizer
  shows_volume_still: 是否有节点仍挂接着它
guesses: [why_volume_removed]
