name:
  en: NotReady
  zh: NotReady
synonyms: [未就绪]
picture:
  en: The node is unreachable or unhealthy.
  zh: 节点失联或不健康。
# Source: kubernetes.io/docs/concepts/architecture/nodes.
what:
  en: The kubelet has stopped reporting, or reports that it cannot run Pods. Usually the machine is down or unreachable, or its container runtime or network plugin has failed.
  zh: 节点上的 kubelet 不再上报，或者报告说无法运行 Pod。多半是机器宕机、网络中断，或容器运行时、Pod 网络出了问题。
check:
  en: In `kubectl describe node NAME`, check `Ready` under `Conditions`. `Unknown` means the kubelet has stopped reporting. If it is `False`, the message gives the reason.
  zh: 看 `kubectl describe node NAME` 中 `Conditions` 的 `Ready` 一行。`Unknown` 表示收不到上报；为 `False` 时，消息里有原因。
without:
  en: No new Pods are scheduled on the node. After about five minutes, its Pods are evicted and replaced on other nodes if there is capacity. StatefulSet Pods are not replaced while the node is unreachable.
  zh: 该节点不再接收新的 Pod。大约五分钟后，它上面的 Pod 会被驱逐，只要有资源，就在其他节点上重建。节点没有响应时，StatefulSet 的 Pod 会一直等待。
