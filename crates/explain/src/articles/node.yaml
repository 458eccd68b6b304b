name:
  en: node
  zh: 节点
picture:
  en: A machine that runs Pods.
  zh: 运行 Pod 的机器。
# Source: kubernetes.io/docs/concepts/architecture/nodes.
what:
  en: A physical or virtual machine with a kubelet, a container runtime and a network agent. In the ROLES column, `control-plane` (formerly `master`) nodes manage the cluster, and `<none>` or `worker` nodes run applications.
  zh: 一台物理机或虚拟机，上面有 kubelet、容器运行时和网络代理。ROLES 说明它的用途：`control-plane`（旧称 `master`）管理集群，`<none>` 或 `worker` 运行业务应用。
check:
  en: STATUS is exactly `Ready`. This only means that the kubelet is healthy; Pods on the node can still be failing.
  zh: STATUS 正好是 `Ready`。但这只代表 kubelet 正常，节点上的 Pod 仍可能有故障。
# Source: kubernetes.io/docs/concepts/architecture/nodes, tasks/run-application/force-delete-stateful-set-pod.
without:
  en: After about five minutes, the node's Pods are replaced on other nodes if there is capacity. StatefulSet Pods are not replaced automatically. Data on the node's local disks is unavailable.
  zh: 大约五分钟后，只要有资源，它的 Pod 会在其他节点上重建，但 StatefulSet 的除外。它本地磁盘上的数据无法访问。
