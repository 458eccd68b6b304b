//! Article: metrics API.

use crate::explain::article::Article;
use crate::text;

pub const ARTICLE: Article = Article {
    id: "metrics",
    name: text!("metrics API", "指标 API"),
    picture: text!("Supplies metrics to autoscalers.", "为自动扩缩提供指标。"),
    // Source: kubernetes.io/docs/tasks/debug/debug-cluster/resource-metrics-pipeline.
    what: text!(
        "This component serves Pod and node metrics through an API that autoscalers query.",
        "它以 API 形式提供 Pod 和节点的指标，供自动扩缩使用。"
    ),
    check: text!(
        "`kubectl get apiservices` shows its entry with AVAILABLE `True`.",
        "`kubectl get apiservices` 中对应条目的 AVAILABLE 为 `True`。"
    ),
    without: text!("Autoscalers show `<unknown>` and cannot scale on these metrics.", "自动扩缩显示 `<unknown>`，无法按它的指标伸缩。"),
};
