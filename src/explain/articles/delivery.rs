//! Article: delivery (`GitOps`, CI).

use crate::explain::article::Article;
use crate::text;

pub const ARTICLE: Article = Article {
    id: "delivery",
    name: text!("delivery (GitOps, CI)", "交付（GitOps、CI）"),
    picture: text!("Deploys applications from Git.", "从 Git 部署应用。"),
    what: text!(
        "These tools build or deploy applications and keep the cluster in sync with a Git repository.",
        "它负责构建或安装应用，并让集群与代码仓库中的描述保持一致。"
    ),
    check: text!("Its Pods are ready, and its applications are in sync.", "它的 Pod 就绪，所管理的应用显示已同步。"),
    without: text!(
        "Running applications are not affected, but new versions are not rolled out.",
        "已经运行的不受影响，但新版本发布不出去。"
    ),
};
