//! Nodes under pressure: disk, memory and process IDs differ only in their texts.

use porthole_base::span::Span;
use porthole_model::node::Node;
use porthole_model::node_trouble::kubelet_facts;
use porthole_model::object_ref::NODE;
use porthole_model::query::pods::{pod_line, pod_status};

use crate::prelude::*;
use crate::texts::families_pressure as texts;

/// The texts for one kind of pressure.
pub(crate) struct Words {
    /// What the node lacks, as the end of a sentence.
    pub does: fn() -> Wording,
    /// Why the pressure matters.
    pub why: fn() -> Wording,
    /// What to do.
    pub fix: fn() -> Wording,
    /// The commands, with the node's name.
    pub next: fn(&str) -> Vec<Suggestion>,
}

/// Findings from the node condition, else from the kubelet log.
pub(crate) fn check(input: &Input<'_>, rule: &'static str, condition: &str, words: &Words) -> Vec<Candidate> {
    let mut found: Vec<Candidate> = input.nodes.values().filter_map(|node| by_node(input, rule, condition, node, words)).collect();
    // A kubelet's log without a list of nodes.
    if input.nodes.is_empty()
        && let Some(fact) = input.logs().find(|it| it.signature == rule)
    {
        let subject = fact.name.as_deref().map_or_else(ObjectRef::cluster, ObjectRef::node);
        let proof = Proof::new(fact.span, say!(note_kubelet_log));
        found.push(finding(subject, Confidence::Likely, proof, Vec::new(), words));
    }
    found
}

fn by_node(cluster: &Cluster, rule: &'static str, condition: &str, node: &Node, words: &Words) -> Option<Candidate> {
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
    let mut proof = Proof::new(span, say!(note_reported_kubelet));
    for pod in evicted.iter().take(3) {
        proof = proof.and(pod_line(pod), say!(note_evicted_node));
    }
    Some(finding(node.id.clone(), confidence, proof, evicted.iter().map(|pod| pod.id.clone()).collect(), words))
}

fn finding(subject: ObjectRef, confidence: Confidence, evidence: Proof<Wording>, also: Vec<ObjectRef>, words: &Words) -> Candidate {
    let name = subject.name.clone();
    let does = (words.does)();
    let who_is_named = subject.kind == porthole_base::kind::Kind::Node;
    let who = if who_is_named { say!(node, name) } else { say!(node_kubelet_log) };
    Candidate::critical(who.followed_by(does))
        .confidence(confidence)
        .about(&subject)
        .also(also)
        .why((words.why)())
        .fix((words.fix)())
        .steps(if who_is_named { (words.next)(&name) } else { (words.next)(NODE) })
        .proof(evidence)
}
