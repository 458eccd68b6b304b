//! Article: monitoring.

use crate::explain::article::Article;
use crate::text;

pub const ARTICLE: Article = Article {
    id: "monitoring",
    name: text!("monitoring", "监控"),
    picture: text!("Metrics, dashboards and alerts.", "指标、图表与告警。"),
    what: text!(
        "Monitoring components collect and store node and Pod metrics, display dashboards or send alerts.",
        "它从节点和 Pod 收集并保存指标，画成图表，或者发出告警。"
    ),
    check: text!("Its Pods are ready and its dashboards show current data.", "它的 Pod 就绪，图表一直更新到当前时刻。"),
    without: text!("Applications keep running, but dashboards and alerts stop working.", "业务照常运行，但没有图表，也不会有告警。"),
};
