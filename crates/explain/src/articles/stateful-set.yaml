name:
  en: StatefulSet
  zh: StatefulSet
synonyms: [有状态应用]
picture:
  en: Pods with stable names and storage.
  zh: 名称和存储都固定的 Pod。
# Source: kubernetes.io/docs/concepts/workloads/controllers/statefulset.
what:
  en: A StatefulSet's Pods have stable names, such as `db-0` and `db-1`. Each can have its own volume, which is kept when the Pod is replaced. By default, the Pods start in order. Databases usually run this way.
  zh: StatefulSet 的 Pod 名称固定，例如 `db-0`、`db-1`。每个 Pod 可以有自己的卷，重建之后仍用原来的卷。默认情况下它们依次启动。数据库通常这样运行。
check:
  en: READY shows all replicas. If not, start with the lowest-numbered Pod that is not ready, as it may be blocking the others.
  zh: READY 列显示全部副本。如果不是，先看编号最小的未就绪 Pod：后面的可能都在等它。
# Source: kubernetes.io/docs/tasks/run-application/force-delete-stateful-set-pod.
without:
  en: A Deployment cannot give each replica a stable name and its own persistent volume. The trade-off is that StatefulSet Pods on a failed node are not replaced until the node recovers or is removed. This prevents two copies from writing to the same volume.
  zh: Deployment 无法为每个副本提供固定的名称和各自的持久卷。代价是：节点故障后，要等它恢复或从集群中移除，它上面的 Pod 才会重建。这样可以避免两个副本写同一个卷。
