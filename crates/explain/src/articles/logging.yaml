name:
  en: logging
  zh: 日志
picture:
  en: Keeps logs after Pods are deleted.
  zh: 在 Pod 删除后保留日志。
# Source: kubernetes.io/docs/concepts/cluster-administration/logging.
what:
  en: Node agents ship container logs to a central store, where they remain searchable after the Pods are deleted.
  zh: 节点上的代理读取容器日志，送到可检索的存储中，Pod 消失很久之后仍能查到。
check:
  en: Each node has one ready agent, and new log lines are reaching the store.
  zh: 每个节点一个就绪的代理，存储中不断有新日志进来。
without:
  en: Logs of deleted Pods and nodes are lost; `kubectl logs` still works for existing Pods.
  zh: 已删除的 Pod 和节点的日志就丢了；还在的 Pod 用 `kubectl logs` 依然能看。
