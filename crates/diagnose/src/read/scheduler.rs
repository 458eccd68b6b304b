//! Why the scheduler found no node for a pod: its newest message about it.

use std::cell::OnceCell;
use std::collections::BTreeMap;

use porthole_base::span::Span;
use porthole_catalogue::scheduler::{self, Summary};
pub use porthole_catalogue::scheduler::{Reason, RefusalReason};
use porthole_model::cluster::Cluster;
use porthole_model::event::Event;
use porthole_model::pod::Pod;
use porthole_model::query::demands::Demands;
use porthole_model::query::pods::pod_status;
use porthole_model::query::workload::{Group, groups};

/// The scheduler's last reason for a pod.
#[derive(Clone, Debug)]
pub struct Refusal<'a> {
    /// The total number of nodes; `None` if unknown.
    pub of: Option<u32>,
    /// In the order of the text.
    pub reasons: Vec<Reason<'a>>,
    /// The message without the part about preemption.
    pub words: &'a str,
    pub span: Span,
}

impl<'a> Refusal<'a> {
    /// The reasons of one kind.
    pub(crate) fn of_kind(&self, what: RefusalReason) -> impl Iterator<Item = &Reason<'a>> {
        self.reasons.iter().filter(move |it| it.what == what)
    }

    /// The reason given for the nodes that came closest to fitting.
    pub(crate) fn closest(&self) -> RefusalReason {
        self.reasons.iter().map(|it| it.what).max().unwrap_or(RefusalReason::Other)
    }
}

/// What has to change for the pod to get a node.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Verdict {
    /// The pod requests more than the largest node has.
    ExceedsLargest,
    /// No node offers the resource at all.
    NotOffered,
    /// The nodes are too full.
    Insufficient,
    /// The nodes have taints that the pod does not tolerate.
    Taint,
    /// Node selector or node affinity.
    Selector,
    /// A host port is in use.
    Ports,
    /// A volume that is bound to other nodes.
    Volume,
    /// Topology spread constraints, or affinity to other pods.
    Together,
    /// Anti-affinity.
    Apart,
    /// The pod's claim is unbound or missing.
    Claim,
    /// All nodes are cordoned or not ready.
    Unschedulable,
    /// Unknown.
    Other,
}

/// Waiting pods with the same situation get the same verdict: the scheduler's words, and what they demand.
pub(crate) type Situation<'a> = (&'a str, Demands<'a>);

/// Pods of one workload that the scheduler has refused.
pub(crate) struct Stuck<'a> {
    pub group: Group<'a>,
    /// The pod that the scheduler names.
    pub pod: &'a Pod,
    /// The scheduler's reason for that pod.
    pub refusal: Refusal<'a>,
    /// The number of its [`Situation`] in its list.
    pub situation: usize,
}

/// Pods that wait for a node, by workload.
#[derive(Default)]
pub(crate) struct Waiting<'a> {
    pub refused: Vec<Stuck<'a>>,
    /// Those for which the text has no reason from the scheduler.
    pub unexplained: Vec<Group<'a>>,
    /// By situation. The first rule that asks fills it in for the others.
    pub verdicts: OnceCell<BTreeMap<usize, Verdict>>,
}

impl<'a> Waiting<'a> {
    pub(crate) fn of_cluster(cluster: &'a Cluster) -> Self {
        Self::new(groups(cluster, |pod| is_unscheduled(pod) && (pod_status(pod) == "Pending" || refusal(pod).is_some())))
    }

    pub(crate) fn new(groups: Vec<Group<'a>>) -> Self {
        let mut waiting = Self::default();
        let mut situations: BTreeMap<Situation<'a>, usize> = BTreeMap::new();
        for group in groups {
            let mut pods = std::iter::once(group.first).chain(group.rest.iter().copied());
            let Some((pod, refusal)) = pods.find_map(|pod| Some((pod, refusal(pod)?))) else {
                waiting.unexplained.push(group);
                continue;
            };
            let next = situations.len();
            let situation = *situations.entry((refusal.words, Demands::of(pod))).or_insert(next);
            waiting.refused.push(Stuck { group, pod, refusal, situation });
        }
        waiting
    }
}

/// Why a waiting pod gets no node, if the text says so.
pub fn refusal(pod: &Pod) -> Option<Refusal<'_>> {
    if !is_unscheduled(pod) {
        return None;
    }
    let failed = |it: &&Event| it.reason == "FailedScheduling" && !it.message.is_empty();
    if let Some(event) = pod.events.iter().filter(failed).min_by_key(|it| it.age_secs.unwrap_or(i64::MAX)) {
        return Some(read(&event.message, event.span));
    }
    let placed = pod.conditions.get("PodScheduled").filter(|it| it.value.reason.as_deref() == Some("Unschedulable"))?;
    Some(read(placed.value.message.as_deref()?, placed.span))
}

/// Whether a pod waits to be placed on a node.
pub(crate) fn is_unscheduled(pod: &Pod) -> bool {
    pod.node.is_none() && pod.deleted.is_none() && pod.status.as_ref().is_none_or(|it| it.value == "Pending") && !started(pod)
}

/// Whether a later event shows that it was placed.
fn started(pod: &Pod) -> bool {
    pod.status.is_none()
        && pod.events.iter().any(|it| it.source.as_deref().is_some_and(|source| source.starts_with("kubelet")) || it.reason == "Scheduled")
}

fn read(message: &str, span: Span) -> Refusal<'_> {
    let Summary { of, reasons, words } = scheduler::read(message);
    Refusal { of, reasons, words, span }
}
