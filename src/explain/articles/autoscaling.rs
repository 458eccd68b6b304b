//! Article: autoscaling and node maintenance.

use crate::explain::article::Article;
use crate::text;

pub const ARTICLE: Article = Article {
    id: "autoscaling",
    name: text!("autoscaling and node maintenance", "自动扩缩与节点维护"),
    picture: text!("Matches capacity to load.", "让容量与负载相匹配。"),
    // Source: kubernetes/autoscaler README.md.
    what: text!(
        "Autoscalers adjust the number or size of Pods or nodes to match the load. Related maintenance tools move Pods or reboot \
         nodes one at a time.",
        "它按负载调整 Pod 或节点的数量或规格。也有一些组件负责维护：迁移 Pod，或逐个重启节点。"
    ),
    check: text!(
        "Its Pods are ready, and its events show each decision and the reason for it.",
        "它的 Pod 就绪，事件里能看到它做了什么决定、为什么。"
    ),
    without: text!(
        "The cluster stays at its current size. Nothing fails immediately, but capacity no longer follows the load.",
        "集群停留在当前规模：不会马上出问题，但不再随负载变化。"
    ),
};
