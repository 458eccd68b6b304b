name:
  en: storage
  zh: 存储
picture:
  en: Provides volumes that outlive Pods.
  zh: 提供生命周期独立于 Pod 的卷。
# Source: kubernetes.io/docs/concepts/storage/persistent-volumes, concepts/storage/storage-classes.
what:
  en: A CSI driver's controller creates, attaches and deletes volumes, and its node agent mounts them into Pods. A PVC requests a volume (PV), and a StorageClass defines how the volume is provisioned.
  zh: CSI 驱动的控制器负责创建、挂接和删除卷，每个节点上的代理把卷挂载进 Pod。PVC 申请卷（PV），StorageClass 规定怎么创建。
check:
  en: All PVCs in `kubectl get pvc -A` are Bound, and the driver's controller and agents are ready.
  zh: "`kubectl get pvc -A` 中的 PVC 都是 Bound，驱动的控制器和各节点代理都就绪。"
without:
  en: New PVCs stay Pending, and Pods that need a volume are stuck in Pending or ContainerCreating. Mounted volumes usually keep working.
  zh: 新的 PVC 一直 Pending，需要卷的 Pod 卡在 Pending 或 ContainerCreating。已挂载的卷通常还能继续使用。
