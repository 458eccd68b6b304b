//! Nodes under pressure: disk, memory and process IDs differ only in their texts.

use crate::base::i18n::Phrase;
use crate::base::span::Span;
use crate::diagnose::families::node_trouble::kubelet_facts;
use crate::diagnose::finding::{Confidence, Finding, Proof, Step};
use crate::model::cluster::Cluster;
use crate::model::node::Node;
use crate::model::object_ref::ObjectRef;
use crate::model::query::pods::{pod_line, pod_status};
use crate::phrase;

/// The texts for one kind of pressure.
pub struct Words {
    /// What the node lacks, as the end of a sentence.
    pub does: fn() -> Phrase,
    /// Why the pressure matters.
    pub why: fn() -> Phrase,
    /// What to do.
    pub fix: fn() -> Phrase,
    /// The commands, with the node's name.
    pub next: fn(&str) -> Vec<Step>,
}

/// Findings from the node condition, else from the kubelet log.
pub fn check(cluster: &Cluster, rule: &'static str, condition: &str, words: &Words) -> Vec<Finding> {
    let mut found: Vec<Finding> = cluster.nodes.values().filter_map(|node| by_node(cluster, rule, condition, node, words)).collect();
    // A kubelet's log without a list of nodes.
    if cluster.nodes.is_empty()
        && let Some(fact) = cluster.logs.iter().find(|it| it.signature == rule)
    {
        let subject = fact.name.as_deref().map_or_else(ObjectRef::cluster, ObjectRef::node);
        let proof = Proof::new(fact.span, phrase!("the kubelet's log", "kubelet 的日志"));
        found.push(finding(subject, Confidence::Likely, proof, Vec::new(), words));
    }
    found
}

fn by_node(cluster: &Cluster, rule: &'static str, condition: &str, node: &Node, words: &Words) -> Option<Finding> {
    // `OutOfDisk` is the condition's name before Kubernetes 1.13.
    let old = node.conditions.get("OutOfDisk").filter(|it| condition == "DiskPressure" && it.value.status == "True");
    let seen = old.or_else(|| node.conditions.get(condition));
    let (span, confidence): (Span, _) = match seen {
        Some(seen) if seen.value.status == "True" => (seen.span, Confidence::Certain),
        // If the condition is False, the log is older.
        Some(_) => return None,
        None => (kubelet_facts(cluster, node, rule).next()?.last_span, Confidence::Likely),
    };
    let evicted: Vec<_> = cluster.pods_on(&node.id.name).filter(|pod| pod_status(pod) == "Evicted").collect();
    let mut proof = Proof::new(span, phrase!("reported by the kubelet", "kubelet 报告的状态"));
    for pod in evicted.iter().take(3) {
        proof = proof.and(pod_line(pod), phrase!("evicted from that node", "已从该节点驱逐"));
    }
    Some(finding(node.id.clone(), confidence, proof, evicted.iter().map(|pod| pod.id.clone()).collect(), words))
}

fn finding(subject: ObjectRef, confidence: Confidence, evidence: Proof, also: Vec<ObjectRef>, words: &Words) -> Finding {
    let name = subject.name.clone();
    let does = (words.does)();
    let who_is_named = subject.kind == crate::base::kind::Kind::Node;
    let who = if who_is_named {
        phrase!("Node {name} ", "节点 {name} ", name = name)
    } else {
        phrase!("The node with this kubelet log ", "该 kubelet 日志所属的节点")
    };
    Finding::critical(Phrase { en: who.en + &does.en, zh: who.zh + &does.zh })
        .confidence(confidence)
        .about(&subject)
        .also(also)
        .why((words.why)())
        .fix((words.fix)())
        .steps(if who_is_named { (words.next)(&name) } else { (words.next)("NODE") })
        .proof(evidence)
}
