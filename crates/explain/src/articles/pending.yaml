name:
  en: Pending
  zh: Pending
picture:
  en: The Pod has not started yet.
  zh: Pod 尚未启动。
# Source: kubernetes.io/docs/concepts/workloads/pods/pod-lifecycle, "Pod phase".
what:
  en: The Pod was created, but usually has not been scheduled yet. Common causes are that no node fits, a PVC is unbound or the scheduler is down.
  zh: Pod 已被接受，但通常还没有分配到节点。要么没有合适的节点，要么它的 PVC 还没有卷，要么调度器没有工作。
check:
  en: Check the events in `kubectl describe pod NAME`. `FailedScheduling` counts the rejected nodes by reason, such as `Insufficient cpu`. If there are no events, check the scheduler.
  zh: "`kubectl describe pod NAME` 的事件里有原因：`FailedScheduling` 按原因统计节点数，例如 `Insufficient cpu`。如果一个事件都没有，就检查调度器。"
without:
  en: The Pod stays Pending indefinitely and starts as soon as a node fits. Free up resources, add a node or relax the Pod's requirements.
  zh: 它会一直等下去，一有合适的节点就启动。所以要腾出资源、增加节点，或修正 Pod 的要求。
