//! The log of a node service: whether the service has recovered, and what follows if not.

use crate::diagnose::finding::Finding;
use crate::diagnose::rule::Link;
use crate::i18n::Phrase;
use crate::model::cluster::Cluster;
use crate::model::log_fact::LogFact;
use crate::model::node::Node;
use crate::model::object_ref::ObjectRef;
use crate::phrase;

/// Whether the service has recovered: its node is Ready, or a later log line says that it has started.
pub fn is_up(cluster: &Cluster, fact: &LogFact) -> bool {
    let later = |it: &LogFact| it.last_span.source == fact.span.source && it.last_span.start > fact.last_span.start && it.name == fact.name;
    cluster.nodes.get(&fact.node(cluster).name).and_then(Node::is_ready) == Some(true)
        || cluster.logs.iter().any(|it| it.signature == "node-service-up" && later(it))
}

/// What follows from a failing node service.
pub const OF_SERVICE: &[Link] = &[
    Link { effect: "node-not-ready", because: same_node },
    Link { effect: "node-unknown-lost-heartbeat", because: same_node },
    Link { effect: "kubeadm-failed", because: crate::diagnose::families::causal_links::kubeadm_waits },
];

/// The effect is about the node whose kubelet wrote the log.
fn same_node(_: &Cluster, cause: &Finding, effect: &Finding) -> Option<Phrase> {
    (effect.subject == cause.subject).then(|| phrase!("it is the kubelet of that node", "这是该节点的 kubelet"))
}

/// The effect is about the pod with this log, or about its workload.
pub fn same_pod(cluster: &Cluster, cause: &Finding, effect: &Finding) -> Option<Phrase> {
    let workload = |id: &ObjectRef| cluster.pods.get(id).map(crate::diagnose::workload::workload_of);
    let own = workload(&cause.subject)?;
    (workload(&effect.subject)? == own).then(|| phrase!("its log has the reason", "它的日志说明了原因"))
}
