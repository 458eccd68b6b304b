//! Article: Tigera operator.

use crate::explain::article::Article;
use crate::text;

pub const ARTICLE: Article = Article {
    id: "tigera-operator",
    name: text!("Tigera operator", "Tigera operator"),
    picture: text!("Installs and manages Calico.", "负责安装和管理 Calico。"),
    // Source: tigera/operator README.md.
    what: text!(
        "The operator installs Calico and reconciles it with the `Installation` object. The Calico Pods run in a separate namespace, \
         `calico-system`. If the operator is present, the cluster very likely uses Calico, but Calico is not necessarily healthy.",
        "它负责安装 Calico，并让 Calico 始终符合 `Installation` 对象的描述。Calico 自己的 Pod 在另一个命名空间 `calico-system`。看到它，基本可以断定用的是 Calico，但不能证明 Calico 运行正常。"
    ),
    check: text!(
        "Run `kubectl get pods -n calico-system -o wide` and check that each node has one ready `calico-node`. `kubectl get \
         tigerastatus` gives a summary.",
        "运行 `kubectl get pods -n calico-system -o wide`：每个节点应有一个就绪的 `calico-node`。`kubectl get tigerastatus` 会给出汇总。"
    ),
    without: text!(
        "The network keeps working, but Calico is not repaired, upgraded or reconfigured.",
        "网络照常工作，只是 Calico 的修复、升级和配置变更要等它恢复。"
    ),
};
