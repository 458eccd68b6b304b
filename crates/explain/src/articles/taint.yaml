name:
  en: taint and toleration
  zh: 污点与容忍度
synonyms: [toleration, 污点, 容忍度]
picture:
  en: A taint is like a staff-only sign; a toleration is the staff badge.
  zh: 门上挂着“闲人免进”，容忍度就是通行证。
# Source: kubernetes.io/docs/concepts/scheduling-eviction/taint-and-toleration.
what:
  en: A taint keeps Pods off a node unless they tolerate it. The `NoExecute` effect also evicts Pods that are already running. A toleration allows a Pod onto the node but does not guarantee that it is scheduled there.
  zh: 节点上的污点会挡住不容忍它的 Pod。效果为 `NoExecute` 时，已经在运行的也会被驱逐。容忍度只是放行，并不保证 Pod 会调度到该节点。
check:
  en: Check `Taints` in `kubectl describe node NAME`. Control-plane nodes usually have one. Kubernetes also taints nodes that are not ready or are under memory or disk pressure.
  zh: "`kubectl describe node NAME` 的 `Taints` 一行会显示污点。控制平面节点一般都有一个。节点未就绪，或内存、磁盘不足时，Kubernetes 也会自动加上污点。"
without:
  en: A Pod stays Pending if every node with capacity has a taint that it does not tolerate. If the control-plane taint is removed, applications compete with the API server and etcd for resources.
  zh: 如果空闲的节点都有 Pod 不容忍的污点，Pod 就会一直 Pending。如果去掉了控制平面节点的污点，业务应用就会与 API Server 和 etcd 争抢资源。
