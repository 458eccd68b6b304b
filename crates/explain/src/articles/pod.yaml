name:
  en: Pod
  zh: Pod
synonyms: [容器组]
picture:
  en: The smallest deployable unit.
  zh: 最小的部署单元。
# Source: kubernetes.io/docs/concepts/workloads/pods/pod-lifecycle.
what:
  en: One or more containers that share an IP address and volumes and run on the same node. The kubelet restarts failed containers in place. A lost Pod is replaced by its Deployment, StatefulSet, DaemonSet or Job.
  zh: 一个或多个共享网络地址和卷、总在同一节点上运行的容器。失败的容器由 kubelet 原地重启。丢失的 Pod 由它的 Deployment、StatefulSet、DaemonSet 或 Job 重建。
check:
  en: READY shows equal numbers, STATUS is `Running` (or `Completed` for a Job), and RESTARTS is not increasing.
  zh: READY 左右两个数字相等，STATUS 为 `Running`（Job 则是 `Completed`），RESTARTS 不再增加。
# Source: kubernetes.io/docs/concepts/workloads/controllers/statefulset, "Pod Identity".
without:
  en: The controller creates a replacement with a new IP address and, except in a StatefulSet, a new name. A Pod without a controller is not replaced.
  zh: 它的控制器会新建一个，地址是新的，名称也是新的（StatefulSet 除外）。没有控制器的 Pod 不会重建。
