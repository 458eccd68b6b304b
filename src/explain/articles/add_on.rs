//! Article: add-on.

use crate::explain::article::Article;
use crate::text;

pub const ARTICLE: Article = Article {
    id: "add-on",
    name: text!("add-on", "附加组件"),
    picture: text!("An optional cluster extension.", "可选的集群扩展。"),
    // Source: kubernetes.io/docs/concepts/cluster-administration/addons.
    what: text!("An add-on provides a feature that is not built into Kubernetes.", "它为集群补充 Kubernetes 自身没有的功能。"),
    check: text!("Its Pods are ready and their restart counts are stable.", "它的 Pod 就绪，重启次数不再增加。"),
    without: text!(
        "The add-on's feature is unavailable. The cluster itself usually keeps running.",
        "少了它提供的功能，集群本身通常照常运行。"
    ),
};
