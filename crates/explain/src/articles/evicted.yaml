name:
  en: Evicted
  zh: Evicted
synonyms: [eviction, 驱逐]
picture:
  en: The Pod was stopped to free node resources.
  zh: 为释放节点资源，Pod 被终止。
# Source: kubernetes.io/docs/concepts/scheduling-eviction/node-pressure-eviction.
what:
  en: The node ran low on memory, disk space or process IDs, or the Pod exceeded its ephemeral storage limit. The kubelet stopped the Pod, and only the Pod object remains. If the Pod has a controller, that controller creates a replacement.
  zh: 节点的内存、磁盘空间或进程号不足，或 Pod 超出了临时存储限制。kubelet 终止了该 Pod，只留下 Pod 对象。如果它有控制器，控制器会新建一个。
check:
  en: "`kubectl describe pod NAME` shows which resource ran low. `kubectl describe node NODE` shows whether the node is still under pressure."
  zh: "`kubectl describe pod NAME` 会说明当时缺什么，`kubectl describe node NODE` 会显示现在是否还缺。"
without:
  en: Evicted Pods are harmless and can be deleted. If evictions continue, free up disk space or set requests that match actual usage.
  zh: 这些记录没有害处，可以删除。如果不断出现新的，请清理磁盘，或按实际用量设置请求（requests）。
