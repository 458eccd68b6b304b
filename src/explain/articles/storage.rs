//! Article: storage.

use crate::explain::article::Article;
use crate::text;

pub const ARTICLE: Article = Article {
    id: "storage",
    name: text!("storage", "存储"),
    picture: text!("Provides volumes that outlive Pods.", "提供生命周期独立于 Pod 的卷。"),
    // Source: kubernetes.io/docs/concepts/storage/persistent-volumes, concepts/storage/storage-classes.
    what: text!(
        "A CSI driver's controller creates, attaches and deletes volumes, and its node agent mounts them into Pods. A PVC requests a \
         volume (PV), and a StorageClass defines how the volume is provisioned.",
        "CSI 驱动的控制器负责创建、挂接和删除卷，每个节点上的代理把卷挂载进 Pod。PVC 申请卷（PV），StorageClass 规定怎么创建。"
    ),
    check: text!(
        "All PVCs in `kubectl get pvc -A` are Bound, and the driver's controller and agents are ready.",
        "`kubectl get pvc -A` 中的 PVC 都是 Bound，驱动的控制器和各节点代理都就绪。"
    ),
    without: text!(
        "New PVCs stay Pending, and Pods that need a volume are stuck in Pending or ContainerCreating. Mounted volumes usually keep \
         working.",
        "新的 PVC 一直 Pending，需要卷的 Pod 卡在 Pending 或 ContainerCreating。已挂载的卷通常还能继续使用。"
    ),
};
