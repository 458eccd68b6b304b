//! Pods that wait for a node, by workload, and why. Each has one verdict, so that one rule reports it.

use std::collections::BTreeMap;

use porthole_catalogue::scheduler::Detail;
use porthole_model::identity::Basis;
use porthole_model::node::Node;
use porthole_model::query::node_choice::NodeChoice;
use porthole_model::query::node_fit::{request, untolerated};
use porthole_model::query::storage::places_of_volumes;
use porthole_model::query::workload::{Group, workload_of};

use crate::prelude::*;
use crate::read::scheduler::{Reason, Refusal, RefusalReason, Waiting, refusal};
pub(crate) use crate::read::scheduler::{Stuck, Verdict};
use crate::texts::families_pending as texts;

impl Verdict {
    /// Whether the explanation follows from a pod's situation alone, and not from the pod's own volumes, ports or siblings.
    fn is_of_situation(self) -> bool {
        matches!(self, Self::ExceedsLargest | Self::NotOffered | Self::Insufficient | Self::Taint | Self::Selector | Self::Unschedulable)
    }
}

/// The refused pods of one verdict, by workload.
pub(crate) fn with_verdict<'a>(cluster: &Cluster, waiting: &'a Waiting<'a>, wanted: Verdict) -> impl Iterator<Item = &'a Stuck<'a>> {
    let verdicts = waiting.verdicts.get_or_init(|| {
        let mut verdicts = BTreeMap::new();
        for stuck in &waiting.refused {
            verdicts.entry(stuck.situation).or_insert_with(|| verdict(cluster, stuck.pod, &stuck.refusal));
        }
        verdicts
    });
    waiting.refused.iter().filter(move |stuck| verdicts.get(&stuck.situation) == Some(&wanted))
}

/// Pods that only appear in the scheduler's events.
fn unlisted(input: &Input<'_>) -> Vec<Pod> {
    let mut found: BTreeMap<(Option<&str>, String), Pod> = BTreeMap::new();
    for event in input.events().filter(|it| it.reason == "FailedScheduling") {
        let Some(id) = event.object.as_ref().filter(|id| id.kind == Kind::Pod && !input.pods.contains_key(id)) else { continue };
        let placed = input.history_of(id).any(|it| it.reason == "Scheduled");
        if placed || input.scope.covering(&Kind::Pod, id.namespace.as_deref()).is_some() {
            continue;
        }
        let pod = || Pod { sightings: vec![event.span], ..input.pod_from_events(id) };
        found.entry((id.namespace.as_deref(), workload_of(&Pod::new(id.clone())))).or_insert_with(pod);
    }
    found.into_values().collect()
}

/// The findings of the rule for one verdict.
pub(crate) fn check(input: &Input<'_>, wanted: Verdict, words: fn(&Cluster, &Stuck<'_>) -> Words) -> Vec<Candidate> {
    let unlisted = input.unlisted_waiting.get_or_init(|| unlisted(input));
    let unlisted = Waiting::new(unlisted.iter().map(Group::new).collect());
    // Each volume has its own place, so such pods wait for different reasons.
    let can_join = wanted != Verdict::Volume;
    let mut apart = Vec::new();
    let mut by_reason: BTreeMap<(Wording, Wording), Vec<Candidate>> = BTreeMap::new();
    for waiting in [&input.waiting, &unlisted] {
        let mut explained: BTreeMap<usize, Words> = BTreeMap::new();
        for stuck in with_verdict(input, waiting, wanted) {
            let explain = || words(input, stuck);
            let words = if wanted.is_of_situation() { explained.entry(stuck.situation).or_insert_with(explain).clone() } else { explain() };
            let reason = (words.tail.clone(), words.fix.clone());
            let found = finding(input, stuck, words);
            // Pods of the cluster's own services have effects of their own.
            if can_join && found.is_alarm() && found.subject.namespace.as_deref() != Some("kube-system") {
                by_reason.entry(reason).or_default().push(found);
            } else {
                apart.push(found);
            }
        }
    }
    by_reason.into_iter().flat_map(|((tail, _), group)| join_workloads(&tail, group)).chain(apart).collect()
}

/// This many workloads that wait for the same reason are one fault of the cluster.
const MIN_JOINED_WORKLOADS: usize = 3;
/// How many of the joined workloads are quoted.
const MAX_QUOTED_WORKLOADS: usize = 4;

/// One finding for workloads that wait for the same reason, if there are enough of them.
fn join_workloads(tail: &Wording, group: Vec<Candidate>) -> Vec<Candidate> {
    let Some((first, rest)) = group.split_first().filter(|_| group.len() >= MIN_JOINED_WORKLOADS) else { return group };
    let mut joined = first.clone();
    joined.severity = rest.iter().fold(first.severity, |worst, other| worst.max(other.severity));
    joined.also.extend(rest.iter().flat_map(Candidate::objects).cloned());
    for line in rest.iter().take(MAX_QUOTED_WORKLOADS - 1).flat_map(|it| it.evidence.iter()) {
        joined.evidence = joined.evidence.and(line.span, line.note.clone());
    }
    joined.title = say!(title, pods = joined.also.len() + 1, workloads = group.len(), tail);
    vec![joined]
}

fn verdict(cluster: &Cluster, pod: &Pod, refusal: &Refusal<'_>) -> Verdict {
    match refusal.closest() {
        RefusalReason::Claim => Verdict::Claim,
        RefusalReason::AntiAffinity => Verdict::Apart,
        RefusalReason::Affinity | RefusalReason::Spread => Verdict::Together,
        RefusalReason::Volume => Verdict::Volume,
        RefusalReason::Insufficient => lacking(cluster, pod, refusal),
        RefusalReason::Ports => Verdict::Ports,
        // The scheduler does not check the labels of a cordoned or tainted node, so the matching node may be one of these.
        RefusalReason::Selector | RefusalReason::Taint if !cordoned_matches(cluster, pod, refusal).is_empty() => Verdict::Unschedulable,
        RefusalReason::Taint if refusal.reasons.iter().any(Reason::is_cordon) && only_control_plane_is_tainted(cluster, refusal) => {
            Verdict::Unschedulable
        }
        RefusalReason::Selector if refusal.of_kind(RefusalReason::Taint).next().is_some() && tainted_match(cluster, pod) => Verdict::Taint,
        RefusalReason::Selector => Verdict::Selector,
        RefusalReason::Taint => Verdict::Taint,
        RefusalReason::Unschedulable => Verdict::Unschedulable,
        RefusalReason::Other | RefusalReason::Quoted => Verdict::Other,
    }
}

/// The scheduler's reason that the verdict is about.
pub fn deciding_reason(cluster: &Cluster, pod: &Pod, refusal: &Refusal<'_>) -> RefusalReason {
    match verdict(cluster, pod, refusal) {
        Verdict::Unschedulable => RefusalReason::Unschedulable,
        Verdict::Taint => RefusalReason::Taint,
        _ => refusal.closest(),
    }
}

/// The cordoned nodes that have the labels that the pod requires, and no other taint that keeps it away.
pub(crate) fn cordoned_matches<'a>(cluster: &'a Cluster, pod: &Pod, refusal: &Refusal<'_>) -> Vec<&'a Node> {
    let choice = NodeChoice::of(pod);
    if !refusal.reasons.iter().any(Reason::is_cordon) || choice.is_empty() {
        return Vec::new();
    }
    let matching = || choice.nodes(cluster);
    // A control-plane node is often kept cordoned. If a worker has the labels too, its taint is the reason.
    let has_tainted_worker = matching().any(|node| !node.is_control_plane() && !node.is_cordoned() && !untolerated(pod, node).is_empty());
    matching().filter(|node| is_only_cordoned(pod, node) && !(has_tainted_worker && node.is_control_plane())).collect()
}

fn is_only_cordoned(pod: &Pod, node: &Node) -> bool {
    node.is_cordoned() && untolerated(pod, node).iter().all(|taint| taint.starts_with("node.kubernetes.io/unschedulable"))
}

/// Whether the tainted nodes are those of the control plane, which are not meant for the pod.
fn only_control_plane_is_tainted(cluster: &Cluster, refusal: &Refusal<'_>) -> bool {
    let members = cluster.topology.control_plane.iter().filter_map(|member| cluster.nodes.get(&member.node));
    let control_plane = members.filter(|node| node.is_control_plane() && !node.is_cordoned()).count();
    let is_of_role = |it: &Reason<'_>| it.taint().map_or(it.nodes as usize <= control_plane, |key| key.starts_with("node-role."));
    refusal.of_kind(RefusalReason::Taint).all(is_of_role)
}

/// Returns a test for the cordoned nodes that could take a waiting pod. A control-plane node is often kept cordoned, and counts only if it
/// is the last choice.
pub(crate) fn blocking_cordons<'a>(cluster: &Cluster, pod: &'a Pod) -> Option<impl Fn(&Node) -> bool + use<'a>> {
    let refusal = refusal(pod).filter(|it| it.reasons.iter().any(Reason::is_cordon))?;
    let choice = NodeChoice::of(pod);
    let fits = move |node: &Node| is_only_cordoned(pod, node) && choice.matches(node) != Some(false);
    let mut home = None;
    let needs_control_plane = match verdict(cluster, pod, &refusal) {
        Verdict::Unschedulable => !cluster.nodes.values().any(|node| !node.is_control_plane() && fits(node)),
        Verdict::Insufficient | Verdict::Apart => false,
        Verdict::Volume => {
            home = Some(closed_home(cluster, pod)?.0.id.name.clone());
            false
        }
        _ => return None,
    };
    Some(move |node: &Node| {
        let has_volumes = home.as_ref().is_none_or(|name| *name == node.id.name);
        node.is_control_plane() == needs_control_plane && fits(node) && has_volumes
    })
}

/// The node that has a waiting pod's volumes, but is cordoned or tainted. If the text does not show where the volumes are, it is the only
/// such worker that the scheduler counts.
pub(crate) fn closed_home<'a>(cluster: &'a Cluster, pod: &Pod) -> Option<(&'a Node, Basis)> {
    let refusal = refusal(pod).filter(|refusal| refusal.closest() == RefusalReason::Volume)?;
    if refusal.reasons.iter().any(|reason| reason.detail == Some(Detail::VolumeLimit)) {
        return None;
    }
    let has_cordon = refusal.reasons.iter().any(Reason::is_cordon);
    let has_taint = !only_control_plane_is_tainted(cluster, &refusal);
    let is_closed = |node: &&Node| {
        !node.is_control_plane() && ((has_cordon && node.is_cordoned()) || (has_taint && !untolerated(pod, node).is_empty()))
    };
    let places = places_of_volumes(cluster, pod);
    if let Some(node) = places.iter().find_map(|name| cluster.nodes.get(name)) {
        return Some(node).filter(is_closed).zip(Some(Basis::Proved));
    }
    // The place is a zone, or a node that is gone.
    let may_be_home = |node: &&Node| places.is_empty() || node.labels.values().any(|value| places.contains(value));
    let mut closed = cluster.closed_workers().filter(is_closed).filter(may_be_home);
    closed.next().filter(|_| closed.next().is_none()).zip(Some(Basis::Guessed))
}

/// Whether the scheduler has counted a cordoned or tainted worker, and the text does not show which.
pub(crate) fn lacks_closed_node(cluster: &Cluster, refusal: &Refusal<'_>) -> bool {
    if refusal.reasons.iter().any(Reason::is_cordon) {
        return cluster.nodes.is_empty();
    }
    !only_control_plane_is_tainted(cluster, refusal)
        && cluster.nodes.values().next().is_none_or(|node| node.taints.is_none())
        && cluster.closed_workers().next().is_none()
}

fn tainted_match(cluster: &Cluster, pod: &Pod) -> bool {
    let choice = NodeChoice::of(pod);
    !choice.is_empty() && choice.nodes(cluster).any(|node| !untolerated(pod, node).is_empty())
}

fn lacking(cluster: &Cluster, pod: &Pod, refusal: &Refusal<'_>) -> Verdict {
    let resources = || refusal.of_kind(RefusalReason::Insufficient).filter_map(Reason::resource);
    let whole = refusal.of.is_some_and(|of| cluster.nodes.len() >= of as usize);
    let largest = |resource: &str| cluster.largest_node(resource).map(|(amount, _)| amount);
    if whole && cluster.shows_all_allocatable() {
        if resources().any(|it| it.contains('/') && largest(it).unwrap_or(0) == 0) {
            return Verdict::NotOffered;
        }
        if resources().any(|it| request(pod, it).zip(largest(it)).is_some_and(|(want, have)| want > have)) {
            return Verdict::ExceedsLargest;
        }
    }
    Verdict::Insufficient
}

/// How many nodes the scheduler refused for which reason: `2 nodes short of cpu, 2 tainted`.
pub fn counts(refusal: &Refusal<'_>) -> Wording {
    // The scheduler lists each taint separately.
    let mut merged: Vec<Reason<'_>> = Vec::new();
    for it in &refusal.reasons {
        match merged.iter_mut().find(|have| have.what == RefusalReason::Taint && it.what == RefusalReason::Taint) {
            Some(have) => have.nodes = have.nodes.saturating_add(it.nodes),
            None => merged.push(*it),
        }
    }
    let mut all = Wording::default();
    for it in &merged {
        let why = match it.what {
            RefusalReason::Unschedulable if it.is_cordon() => say!(why),
            RefusalReason::Unschedulable => say!(not_ready),
            RefusalReason::Taint => say!(tainted),
            RefusalReason::Selector => say!(without_matching_labels),
            RefusalReason::Ports => say!(port_use),
            RefusalReason::Insufficient => match it.resource().unwrap_or_default() {
                "pods" => say!(full),
                "memory" => say!(short_memory),
                "cpu" => say!(short_cpu),
                resource => say!(short, resource),
            },
            RefusalReason::Volume => say!(unable_use_volume),
            RefusalReason::Spread => say!(excluded_topology_spread),
            RefusalReason::Affinity => say!(excluded_pod_affinity),
            RefusalReason::AntiAffinity => say!(excluded_anti_affinity),
            RefusalReason::Other | RefusalReason::Quoted | RefusalReason::Claim => {
                let words = it.words.trim_start_matches("node(s) ").trim_end_matches('.');
                if it.nodes == 0 { Wording::value(words) } else { say!(words, words) }
            }
        };
        let first = all.is_empty();
        all = match (it.nodes, first) {
            (0, true) => why,
            (0, false) => say!(all_why, all, why),
            (1, true) => say!(node, why),
            (n, true) => say!(nodes, n, why),
            (n, false) => say!(all_n_why, all, n, why),
        };
    }
    all
}

/// `No node for 3 pods of web: …`.
fn title(stuck: &Stuck<'_>, tail: &Wording) -> Wording {
    let first = stuck.pod;
    let who = if stuck.group.rest.is_empty() {
        Wording::value(first.id.name.as_str())
    } else {
        say!(pods, n = stuck.group.rest.len() + 1, workload = workload_of(first))
    };
    say!(no_node, who, tail)
}

/// The texts of a rule about waiting pods.
#[derive(Clone)]
pub(crate) struct Words {
    /// The end of the title: why no node takes them.
    pub tail: Wording,
    pub why: Wording,
    pub fix: Wording,
    /// Commands before `kubectl describe pod`.
    pub next: Vec<Suggestion>,
}

/// The finding; its first line is the scheduler's.
pub(crate) fn finding(cluster: &Cluster, stuck: &Stuck<'_>, words: Words) -> Candidate {
    let group = &stuck.group;
    let first = stuck.pod;
    let pods = group.quote(say!(note_waiting_node));
    let mut evidence = Proof::new(stuck.refusal.span, say!(note_scheduler_reason));
    for line in pods.iter() {
        evidence = evidence.and(line.span, line.note.clone());
    }
    let workload = workload_of(first);
    let serves = |pod: &Pod| pod.is_ready() == Some(true) && workload_of(pod) == workload;
    let severity = match cluster.pods_related(first.id.namespace.as_deref(), &workload).any(serves) {
        // Add-ons of small clusters often have a second replica that may not share the only node.
        true if stuck.refusal.of == Some(1) && stuck.refusal.closest() == RefusalReason::AntiAffinity => Severity::Info,
        true => Severity::Warning,
        false => Severity::Critical,
    };
    let describe = Command::describe("pod", &first.id);
    let mut next = words.next;
    next.push(describe.suggest(say!(shows)));
    Candidate::with_severity(severity, title(stuck, &words.tail))
        .confidence(if first.status.is_some() { Confidence::Certain } else { Confidence::Likely })
        .about(&first.id)
        .also(group.pods().filter(|pod| pod.id != first.id).map(|pod| pod.id.clone()).collect())
        .why(words.why)
        .fix(words.fix)
        .steps(next)
        .proof(evidence)
}

/// If only taints keep a pod waiting: a test for whether a node that is not Ready is among those that refuse it.
pub(crate) fn waits_for_lost_node<'a>(cluster: &Cluster, pod: &'a Pod) -> Option<impl Fn(&Node) -> bool + use<'a>> {
    let refusal = refusal(pod).filter(|refusal| matches!(verdict(cluster, pod, refusal), Verdict::Taint | Verdict::Unschedulable))?;
    let is_of_outage = |key: &str| matches!(key, "node.kubernetes.io/not-ready" | "node.kubernetes.io/unreachable");
    let is_named = refusal.of_kind(RefusalReason::Taint).filter_map(Reason::taint).any(is_of_outage)
        || refusal.of_kind(RefusalReason::Unschedulable).next().is_some();
    let choice = NodeChoice::of(pod);
    Some(move |node: &Node| {
        let is_shown = || untolerated(pod, node).iter().any(|taint| taint.split(':').next().is_some_and(is_of_outage));
        choice.matches(node) != Some(false) && (is_named || is_shown())
    })
}
