//! Questions about k3s, whose control plane and default network plugin have no pods.
//!
//! Sources: docs.k3s.io, "Architecture", "Basic Network Options" and "High Availability Embedded etcd".

use porthole_base::i18n::Phrase;
use porthole_base::kind::Kind;
use porthole_base::phrase;
use porthole_model::cluster::Cluster;
use porthole_model::hosting::{Hosting, hosting};
use porthole_model::node::Node;

use crate::lesson::case::{Case, Input};

fn is_k3s(cluster: &Cluster) -> bool {
    matches!(hosting(cluster), Some(Hosting::BuiltIn("k3s" | "k3d")))
}

/// Which pod network does k3s use by default? Asked only if the text does not show which one is in use.
pub(crate) fn default_network(input: &Input<'_>) -> Option<Case> {
    let cluster = input.cluster;
    if !is_k3s(cluster) || cluster.cni.is_some() {
        return None;
    }
    let list = cluster.scope.covering(&Kind::Pod, Some("kube-system"))?;
    let sign = cluster.distribution.as_ref()?.evidence.first()?;
    Some(
        Case::new()
            .show(*sign, phrase!("identifies k3s", "由此可知是 k3s"))
            .show(list.span, phrase!("lists no network plugin", "列表中没有网络插件")),
    )
}

/// Is the control plane highly available?
pub(crate) fn highly_available(input: &Input<'_>) -> Option<Case> {
    let cluster = input.cluster;
    if !is_k3s(cluster) || !cluster.scope.covers_all(&Kind::Node) {
        return None;
    }
    let servers: Vec<&Node> = cluster.nodes.values().filter(|node| node.is_control_plane()).collect();
    let ready = servers.iter().filter(|node| node.is_ready() == Some(true)).count();
    let single = phrase!("No: it has only one server node", "否：只有一个 server 节点");
    let healthy = phrase!("Yes: it has several server nodes, all ready", "是：有多个 server 节点，全部就绪");
    let degraded = phrase!("By design, but degraded: a server node is down", "设计上是，但已降级：有 server 节点失效");
    // With two servers, the answer depends on the datastore.
    let right = match servers.len() {
        1 => &single,
        n if n >= 3 && ready == n => &healthy,
        n if n >= 3 && ready * 2 > n => &degraded,
        _ => return None,
    };
    let mut case = Case::new().with("n", servers.len()).with("ready", ready).say("right", right.clone());
    for wrong in [single, healthy, degraded] {
        case = case.or(vec![("wrong", wrong)]);
    }
    for node in servers.iter().take(5) {
        case = case.show(node.roles_seen?, Phrase::untranslated(&node.id.name));
    }
    Some(case)
}
