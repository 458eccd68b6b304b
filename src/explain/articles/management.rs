//! Article: management.

use crate::explain::article::Article;
use crate::text;

pub const ARTICLE: Article = Article {
    id: "management",
    name: text!("management", "管理平台"),
    picture: text!("A user interface for the cluster.", "集群的管理界面。"),
    what: text!(
        "A dashboard or platform for managing the cluster. Like any other client, it uses the API server.",
        "用来管理集群的控制台或平台。它同样要通过 API 服务器工作。"
    ),
    check: text!("Its Pods are ready and its web UI loads.", "它的 Pod 就绪，页面能打开。"),
    without: text!(
        "The management tool is unavailable. The cluster keeps running and kubectl still works.",
        "这条管理途径不可用；集群照常运行，kubectl 也还能用。"
    ),
};
