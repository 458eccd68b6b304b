//! Article: cluster DNS.

use crate::explain::article::Article;
use crate::text;

pub const ARTICLE: Article = Article {
    id: "dns",
    name: text!("cluster DNS", "集群 DNS"),
    picture: text!("Provides name resolution.", "提供域名解析。"),
    what: text!(
        "This component helps resolve names for Pods or for external clients. In most clusters, CoreDNS answers queries from Pods.",
        "它参与域名解析，服务对象是集群外部的客户端或 Pod。多数集群由 CoreDNS 应答 Pod 的查询。"
    ),
    check: text!("Its Pods are ready, and DNS lookups from inside a Pod succeed.", "它的 Pod 就绪，从 Pod 里查询域名能得到结果。"),
    without: text!("The names it manages stop resolving or go stale.", "由它负责的名字会查不到，或者不再更新。"),
};
