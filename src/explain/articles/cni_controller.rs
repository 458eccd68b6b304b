//! Article: network controller.

use crate::explain::article::Article;
use crate::text;

pub const ARTICLE: Article = Article {
    id: "cni-controller",
    name: text!("network controller", "网络控制组件"),
    picture: text!("Manages the Pod network.", "负责管理 Pod 网络。"),
    what: text!(
        "This part of the network plugin carries no traffic. It allocates IP addresses, distributes policies or installs the node \
         agents.",
        "它属于 Pod 网络，但不转发流量：负责分配地址、下发策略，或安装每个节点上的代理。"
    ),
    check: text!("Its Pods are ready and their restart counts are stable.", "它的 Pod 就绪，重启次数不再增加。"),
    without: text!(
        "Existing traffic keeps flowing, but new nodes, addresses and policies are not processed.",
        "现有流量照常，但新节点、新地址、新策略之类的变更要等它恢复。"
    ),
};
