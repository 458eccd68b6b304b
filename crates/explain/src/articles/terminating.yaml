name:
  en: Terminating
  zh: Terminating
picture:
  en: Deletion is in progress.
  zh: 正在删除。
# Source: kubernetes.io/docs/concepts/workloads/pods/pod-lifecycle, "Termination of Pods".
what:
  en: The object is being deleted. By default, a Pod has 30 seconds to exit before it is killed. If deletion takes much longer, usually the node is unreachable or a finalizer is waiting for cleanup to finish.
  zh: 对象正在删除。Pod 默认有 30 秒的时间退出，超时会被强制终止。如果拖得很久，通常是节点没有响应，或有 finalizer 阻止删除：它表示还有清理工作没做完。
check:
  en: First check that the Pod's node is `Ready`. Then check for `finalizers` in `kubectl get pod NAME -o yaml`.
  zh: 先看 Pod 所在的节点是否为 `Ready`。如果有 `finalizers`，`kubectl get pod NAME -o yaml` 会显示出来。
# Source: kubernetes.io/docs/tasks/run-application/force-delete-stateful-set-pod.
without:
  en: "Do not use `--force` until you have confirmed that the Pod has stopped. It only removes the API object: the process may keep running and write to the same volume as its replacement."
  zh: 确认 Pod 已经停止之前，不要用 `--force`。它只删除记录：程序可能还在运行，并与新建的 Pod 写同一个卷。
