name:
  en: Tigera operator
  zh: Tigera operator
picture:
  en: Installs and manages Calico.
  zh: 负责安装和管理 Calico。
# Source: tigera/operator README.md.
what:
  en: The operator installs Calico and reconciles it with the `Installation` object. The Calico Pods run in a separate namespace, `calico-system`. If the operator is present, the cluster very likely uses Calico, but Calico is not necessarily healthy.
  zh: Tigera operator 负责安装 Calico，并让 Calico 始终符合 `Installation` 对象的描述。Calico 自己的 Pod 在另一个命名空间 `calico-system`。看到它，基本可以断定用的是 Calico，但不能证明 Calico 运行正常。
check:
  en: Run `kubectl get pods -n calico-system -o wide` and check that each node has one ready `calico-node`. `kubectl get tigerastatus` gives a summary.
  zh: 运行 `kubectl get pods -n calico-system -o wide`：每个节点应有一个就绪的 `calico-node`。`kubectl get tigerastatus` 会给出汇总。
without:
  en: The network keeps working, but Calico is not repaired, upgraded or reconfigured.
  zh: 网络照常工作，只是 Calico 的修复、升级和配置变更要等它恢复。
