//! Article: logging.

use crate::explain::article::Article;
use crate::text;

pub const ARTICLE: Article = Article {
    id: "logging",
    name: text!("logging", "日志"),
    picture: text!("Keeps logs after Pods are deleted.", "在 Pod 删除后保留日志。"),
    // Source: kubernetes.io/docs/concepts/cluster-administration/logging.
    what: text!(
        "Node agents ship container logs to a central store, where they remain searchable after the Pods are deleted.",
        "节点上的代理读取容器日志，送到可检索的存储中，Pod 消失很久之后仍能查到。"
    ),
    check: text!(
        "Each node has one ready agent, and new log lines are reaching the store.",
        "每个节点一个就绪的代理，存储中不断有新日志进来。"
    ),
    without: text!(
        "Logs of deleted Pods and nodes are lost; `kubectl logs` still works for existing Pods.",
        "已删除的 Pod 和节点的日志就丢了；还在的 Pod 用 `kubectl logs` 依然能看。"
    ),
};
