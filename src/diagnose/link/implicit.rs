//! Links that no rule declares: a deeper candidate explains a shallower one about the same line or workload.

use std::collections::{BTreeMap, BTreeSet};

use crate::base::span::Seen;
use crate::catalogue::level::Level;
use crate::catalogue::schema::Speaker;
use crate::diagnose::families::service_log::last_word;
use crate::diagnose::families::storage_links::same_claim;
use crate::diagnose::link::Edge;
use crate::diagnose::link::pairs::Pairs;
use crate::diagnose::merge::index::Index;
use crate::diagnose::prelude::*;
use crate::diagnose::read::{Input, Record};
use crate::diagnose::texts::link_implicit as texts;
use crate::model::query::pods::pod_status;

/// Of the candidates with the same id and objects, only this many can explain more than their own lines. An effect needs one cause, and
/// comparing every pair takes quadratic time.
const MAX_ALIKE_CAUSES: usize = 16;

pub(super) fn edges(input: &Input<'_>, index: &Index, candidates: &[Candidate]) -> Vec<Edge> {
    let cluster = input.cluster;
    // These can be explained by something about another object.
    let reaches_out = |it: &Candidate| {
        it.has_tag(Tag::WaitsForClaim) || is_unnamed_outcome(it) || is_state_in_log(input, it) || is_of_service(it) || is_custom_state(it)
    };
    let open: Vec<usize> = candidates.iter().enumerate().filter(|(_, it)| reaches_out(it)).map(|(at, _)| at).collect();
    let mut edges = Vec::new();
    let all: Vec<usize> = (0..candidates.len()).collect();
    let (mut alike, mut pairs) = (BTreeMap::new(), BTreeMap::<&str, Pairs>::new());
    for (cause_at, cause) in candidates.iter().enumerate().filter(|(_, it)| it.is_alarm()) {
        let on_line = cause.messages.iter().flat_map(|message| index.quoting(*message));
        let place = alike.entry((cause.id, &cause.subject, &cause.also)).and_modify(|it| *it += 1).or_insert(0);
        let is_among_first = *place < MAX_ALIKE_CAUSES;
        let pairs = pairs.entry(cause.id).or_default();
        let open = if is_among_first { pairs.admit(&open) } else { &[] };
        let on_workload = cause.objects().filter(|_| is_among_first).flat_map(|id| pairs.admit(index.about(cluster, id)));
        let shares_workload: BTreeSet<usize> = on_workload.copied().collect();
        let mut near: BTreeSet<usize> = on_line.chain(open).chain(&shares_workload).copied().collect();
        if is_among_first && cause.chain().is_some() && (cause.subject.kind == Kind::Node || cause.has_tag(Tag::BlocksSandboxes)) {
            near.extend(pairs.admit(&all));
        }
        for (effect_at, effect) in near.into_iter().filter(|at| *at != cause_at).filter_map(|at| Some((at, candidates.get(at)?))) {
            let because = because(input, cause, effect, shares_workload.contains(&effect_at));
            edges.extend(because.map(|because| Edge { cause: cause_at, effect: effect_at, because }));
        }
    }
    edges
}

fn because(input: &Input<'_>, cause: &Candidate, effect: &Candidate, shares_workload: bool) -> Option<Wording> {
    let cluster = input.cluster;
    if cause.has_tag(Tag::WaitsForClaim) || effect.has_tag(Tag::WaitsForClaim) {
        let is_near =
            cause.subject.namespace == effect.subject.namespace || effect.subject.kind == Kind::Cluster || effect.subject.is_stand_in();
        let of_claim = cause.objects().any(|id| id.kind == Kind::PersistentVolumeClaim);
        return (effect.has_tag(Tag::WaitsForClaim) && of_claim && is_near).then(|| say!(pod_waiting_unbound));
    }
    // An entry declares no effects, so a message about a claim gets the link that the rules about claims have.
    let is_about_claim = cause.rule.is_none() && cause.subject.kind == Kind::PersistentVolumeClaim;
    if is_about_claim && effect.id == "pvc-unbound" {
        return same_claim(input, cause, effect);
    }
    if is_same_node_outage(input, cause, effect) {
        return Some(say!(pods_notready_node));
    }
    if is_state_in_log(input, effect) && peers_are_down(cluster, cause, effect) {
        return Some(say!(workload_other_members));
    }
    // A rule that only compares objects declares its effects itself.
    if cause.reading.is_none() && cause.depth != Depth::Failure {
        return None;
    }
    if effect.reading.is_none() && cause.messages.iter().any(|at| effect.messages.contains(at)) {
        return Some(Wording::Empty);
    }
    if is_of_service(effect) && is_logged_by_service(input, cause, effect) {
        return Some(say!(own_messages_report));
    }
    if is_custom_state(effect) && cause.depth > Depth::State && is_named_in_spec(cluster, &cause.subject, &effect.subject) {
        return Some(say!(resource_depends, kind = cause.subject.kind.name(), name = cause.subject.name));
    }
    if cause.has_tag(Tag::BlocksSandboxes) && lacks_sandbox(cluster, cause, effect) {
        return Some(say!(pod_networking_down));
    }
    if taints_every_node(cluster, cause, effect) {
        return Some(say!(every_node_taint));
    }
    let is_deeper = cause.depth > effect.depth && effect.depth <= Depth::Failure || logs_why_probe_fails(input, cause, effect);
    let explains = match effect.depth {
        Depth::Outcome if is_unnamed_outcome(effect) && !shares_workload => {
            cause.severity == Severity::Critical && cause.subject.kind == Kind::Node
        }
        Depth::Outcome => shares_workload && !cause.is_vague(),
        // A warning explains a critical state only if its program logged it as an error.
        Depth::State => shares_workload && (cause.severity >= effect.severity || is_logged_error(input, cause)),
        _ => shares_workload && !cause.is_vague() && cause.severity >= effect.severity,
    };
    (is_deeper && explains && !is_wider_note(cluster, cause, effect)).then(|| say!(own_messages_report))
}

fn is_custom_state(it: &Candidate) -> bool {
    it.depth == Depth::State && matches!(it.subject.kind, Kind::Other(_))
}

/// Whether one custom resource is there to set up another, as an `InstallPlan` is for its operator.
fn is_named_in_spec(cluster: &Cluster, holder: &ObjectRef, named: &ObjectRef) -> bool {
    let is_beside = matches!(holder.kind, Kind::Other(_)) && holder.kind != named.kind && holder.namespace == named.namespace;
    is_beside && cluster.others.get(holder).is_some_and(|it| it.below("spec").any(|(_, field)| field.value == named.name))
}

/// A service of a node has exited, or a kubelet waits for an API server that it may have to start itself.
fn is_of_service(it: &Candidate) -> bool {
    matches!(it.id, "node-service-ends" | "kubelet-api-unreachable")
}

/// Whether the service itself has logged the cause, whichever object the line is about.
fn is_logged_by_service(input: &Input<'_>, cause: &Candidate, effect: &Candidate) -> bool {
    let Some(Record::Log(fact)) = cause.reading.as_ref().and_then(|it| input.message(it.message)).map(|it| it.record) else { return false };
    if cause.depth < Depth::Cause || cause.severity < effect.severity || input.provenance.is_collected(fact.span) {
        return false;
    }
    if effect.id == "kubelet-api-unreachable" {
        return fact.node(input) == effect.subject && (cause.has_tag(Tag::BlocksSandboxes) || fact.message.contains("RunPodSandbox"));
    }
    let is_quoted = |line| effect.evidence.iter().any(|it| it.span == line);
    // A program that has given its reason did not exit because of an earlier error.
    input.provenance.units.iter().any(|unit| unit.lines().any(is_quoted) && unit.wrote(fact) && last_word(input, unit).is_none())
}

/// A probe sees only a status or a refused connection from outside, so an error in the container's own log is the deeper reason.
fn logs_why_probe_fails(input: &Input<'_>, cause: &Candidate, effect: &Candidate) -> bool {
    let message = |it: &Candidate| input.message(it.reading.as_ref()?.message);
    effect.depth == Depth::GenericCause
        && cause.depth >= Depth::GenericCause
        && message(effect).is_some_and(|it| it.statement.reason == Some("Unhealthy"))
        && message(cause).is_some_and(|it| it.speaker == Some(Speaker::Pod))
        && is_logged_error(input, cause)
}

/// Whether both are `NodeNotReady` events, of a node and of pods that the text does not place on another node.
fn is_same_node_outage(input: &Input<'_>, cause: &Candidate, effect: &Candidate) -> bool {
    let is_event_of = |it: &Candidate, kind: &Kind| {
        let mut quoted = it.messages.iter().filter_map(|at| input.message(*at));
        it.rule.is_none() && it.subject.kind == *kind && quoted.any(|message| message.statement.reason == Some("NodeNotReady"))
    };
    let is_elsewhere = |id: &ObjectRef| {
        let node = input.cluster.pods.get(id).and_then(|pod| pod.node.as_ref());
        node.is_some_and(|node| cause.objects().all(|own| own.name != node.value))
    };
    is_event_of(cause, &Kind::Node) && is_event_of(effect, &Kind::Pod) && !effect.objects().any(is_elsewhere)
}

/// Whether the effect is a note that is also about workloads which the cause does not affect.
fn is_wider_note(cluster: &Cluster, cause: &Candidate, effect: &Candidate) -> bool {
    !effect.is_alarm()
        && !effect.also.is_empty()
        && effect.workloads(cluster).any(|workload| cause.workloads(cluster).all(|own| own != workload))
}

/// An installer's failure names no object, and a fault of the node explains it.
fn is_unnamed_outcome(it: &Candidate) -> bool {
    it.depth == Depth::Outcome && it.subject.kind == Kind::Cluster
}

fn is_state_in_log(input: &Input<'_>, it: &Candidate) -> bool {
    it.depth == Depth::State
        && it.reading.as_ref().and_then(|it| input.message(it.message)).is_some_and(|it| it.speaker == Some(Speaker::Pod))
}

fn is_logged_error(input: &Input<'_>, it: &Candidate) -> bool {
    !it.is_vague() && it.messages.iter().filter_map(|at| input.message(*at)).any(|it| it.statement.level >= Level::Error)
}

/// Whether the cause is about other members of the effect's `StatefulSet`, which do not run: `db-1` and `db-2` for `db-0`.
fn peers_are_down(cluster: &Cluster, cause: &Candidate, effect: &Candidate) -> bool {
    fn set_of(id: &ObjectRef) -> Option<(Option<&str>, &str)> {
        let (set, ordinal) = id.name.rsplit_once('-')?;
        ordinal.parse::<u16>().is_ok().then_some((id.namespace.as_deref(), set))
    }
    let is_down = |id: &ObjectRef| cluster.pods.get(id).is_some_and(|pod| pod_status(pod) != "Running");
    set_of(&effect.subject).is_some()
        && cause.objects().all(|id| *id != effect.subject && set_of(id) == set_of(&effect.subject) && is_down(id))
}

/// Whether the effect is about pods without an address on the cause's node, or about the network of that node.
fn lacks_sandbox(cluster: &Cluster, cause: &Candidate, effect: &Candidate) -> bool {
    // The message may name just the first pod.
    let node_of = |id: &ObjectRef| match id.kind {
        Kind::Node => Some(id.name.clone()),
        _ => cluster.pods.get(id)?.node.as_ref().map(|it| it.value.clone()),
    };
    let is_there = |id: &ObjectRef| node_of(id).is_some() && cause.objects().any(|own| node_of(own) == node_of(id));
    let lacks_network = |id: &ObjectRef| cluster.pods.get(id).map_or(effect.has_tag(Tag::NoPodNetwork), |pod| pod.ip.is_none());
    effect.objects().all(|id| is_there(id) && lacks_network(id))
}

/// Whether every listed node has the taint that the cause quotes, and the effect's pods wait for a node.
fn taints_every_node(cluster: &Cluster, cause: &Candidate, effect: &Candidate) -> bool {
    let is_quoted = |taint: &Seen<String>| cause.evidence.iter().any(|proof| proof.span == taint.span);
    cause.subject.kind == Kind::Node
        && effect.objects().any(|id| cluster.pods.get(id).is_some_and(|pod| pod_status(pod) == "Pending"))
        && !cluster.nodes.is_empty()
        && cluster.nodes.values().all(|node| node.taints.iter().flatten().any(is_quoted))
}
