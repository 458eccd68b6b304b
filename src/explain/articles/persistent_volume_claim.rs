//! Article: `PersistentVolumeClaim`.

use crate::explain::article::Article;
use crate::text;

pub const ARTICLE: Article = Article {
    id: "persistent-volume-claim",
    name: text!("PersistentVolumeClaim", "PersistentVolumeClaim"),
    picture: text!("Like an order form for storage.", "仓库货架的申请单。"),
    // Source: kubernetes.io/docs/concepts/storage/persistent-volumes.
    what: text!(
        "A PersistentVolumeClaim (PVC) requests storage of a given size and StorageClass. The StorageClass determines which driver \
         provisions the PersistentVolume (PV). The PVC is then bound to the PV, and the data outlives the Pod.",
        "PVC 说明 Pod 需要多大、哪一类的存储。StorageClass 决定由哪个驱动制备卷（PV）。此后 PVC 与 PV 一一对应，Pod 没了，数据还在。"
    ),
    // Source: kubernetes.io/docs/concepts/storage/storage-classes, "Volume Binding Mode".
    check: text!(
        "`kubectl get pvc -A` shows `Bound`. `Pending` can be normal: some StorageClasses provision the volume only when a Pod uses \
         the PVC.",
        "`kubectl get pvc -A` 显示 `Bound`。`Pending` 也可能是正常的：有些 StorageClass 要等 Pod 使用 PVC 时才创建卷。"
    ),
    without: text!(
        "Without a PVC, data is usually lost with the Pod. Deleting a PVC usually deletes its data, so check RECLAIM POLICY in \
         `kubectl get pv` first.",
        "没有它，数据通常会随 Pod 一起丢失。注意：删除 PVC 往往也会删除数据，先看 `kubectl get pv` 中的 RECLAIM POLICY。"
    ),
};
