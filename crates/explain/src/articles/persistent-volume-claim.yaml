name:
  en: PersistentVolumeClaim
  zh: PersistentVolumeClaim
synonyms: [claim, volume, PersistentVolume, StorageClass, 卷, 持久卷, 持久卷申领, 存储类]
picture:
  en: Like an order form for storage.
  zh: 仓库货架的申请单。
# Source: kubernetes.io/docs/concepts/storage/persistent-volumes.
what:
  en: A PersistentVolumeClaim (PVC) requests storage of a given size and StorageClass. The StorageClass determines which driver provisions the PersistentVolume (PV). The PVC is then bound to the PV, and the data outlives the Pod.
  zh: PVC 说明 Pod 需要多大、哪一类的存储。StorageClass 决定由哪个驱动制备卷（PV）。此后 PVC 与 PV 一一对应，Pod 没了，数据还在。
# Source: kubernetes.io/docs/concepts/storage/storage-classes, "Volume Binding Mode".
check:
  en: "`kubectl get pvc -A` shows `Bound`. `Pending` can be normal: some StorageClasses provision the volume only when a Pod uses the PVC."
  zh: "`kubectl get pvc -A` 显示 `Bound`。`Pending` 也可能是正常的：有些 StorageClass 要等 Pod 使用 PVC 时才创建卷。"
without:
  en: Without a PVC, data is usually lost with the Pod. Deleting a PVC usually deletes its data, so check RECLAIM POLICY in `kubectl get pv` first.
  zh: 没有它，数据通常会随 Pod 一起丢失。注意：删除 PVC 往往也会删除数据，先看 `kubectl get pv` 中的 RECLAIM POLICY。
