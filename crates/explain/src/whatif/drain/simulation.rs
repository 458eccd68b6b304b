//! Simulates evictions against the budgets. A budget regains an eviction only when a replacement is scheduled and becomes ready.
//! Source: pkg/registry/core/pod/storage/eviction.go, pkg/controller/disruption.

use std::collections::BTreeSet;

use porthole_base::order::SharedSort;
use porthole_base::span::{Seen, Span};
use porthole_model::cluster::Cluster;
use porthole_model::node::Node;
use porthole_model::pod::Pod;
use porthole_model::query::node_fit::untolerated;

use crate::whatif::controller::Controller;
use crate::whatif::drain::budgets::Budget;
use crate::whatif::drain::pods::{Evictee, failing_sibling, is_healthy};
use crate::whatif::room::{Fit, Gaps, Room, Why};
use crate::whatif::situation::Situation;

/// How to resolve what the paste does not show, and the order of evictions, which kubectl sends concurrently.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Case {
    Best,
    Worst,
}

/// An eviction that succeeds.
pub(crate) struct Eviction<'a> {
    /// The pod.
    pub pod: &'a Pod,
    /// What replaces it.
    pub controller: Controller,
    /// The node of its replacement; `None` if it gets no replacement.
    pub to: Option<Result<&'a str, Why>>,
    /// The index of the budget that delayed it, if any.
    pub delayed_by: Option<usize>,
}

/// The result of one simulation.
pub(crate) struct Run<'a> {
    /// The evictions, in order.
    pub evicted: Vec<Eviction<'a>>,
    /// The pods that are never evicted, each with the index of its budget.
    pub blocked: Vec<(&'a Pod, usize)>,
    /// The failing pods that suggest that a replacement never becomes ready, each with the index of the budget that waits for it.
    pub failing: Vec<(&'a Pod, usize)>,
    /// What was assumed to place the replacements.
    pub gaps: Gaps<'a>,
}

/// Evicts pods in rounds until no budget allows another eviction.
pub(crate) fn simulate<'a>(s: &Situation<'a>, pods: &[Evictee<'a>], budgets: &[Budget<'a>], case: Case) -> Run<'a> {
    let (cluster, is_best) = (s.known.cluster, case == Case::Best);
    let lost = s.lost();
    let mut room = Room::new(s.known, &|it| lost.contains(it) || s.drained.contains(it) || s.control.stranded.contains(it));
    let mut allowed: Vec<usize> = budgets.iter().map(|it| it.allowed.unwrap_or(usize::from(is_best))).collect();
    let mut waiting: Vec<&Evictee<'a>> = pods.iter().filter(|it| it.budgets.len() < 2 && !it.pod.is_over()).collect();
    // In the best case, pods under a budget get the free capacity first, and those that fit are evicted first.
    let hopeless: BTreeSet<_> =
        waiting.iter().filter(|it| it.likely.is_some() && room.find(it.pod).node.is_err()).map(|it| &it.pod.id).collect();
    waiting.order_by_key(|it| (it.likely.is_some() != is_best, hopeless.contains(&&it.pod.id) == is_best));
    let mut evicted: Vec<Eviction<'a>> = Vec::new();
    let mut failing: Vec<(&'a Pod, usize)> = Vec::new();
    loop {
        let is_first = evicted.is_empty();
        let mut round: Vec<&Evictee<'a>> = Vec::new();
        waiting.retain(|it| {
            let budget = it.likely.and_then(|at| budgets.get(at).zip(allowed.get_mut(at)));
            let is_allowed = budget.is_none_or(|(budget, left)| admit(it.pod, budget, left, case));
            round.extend(is_allowed.then_some(*it));
            !is_allowed
        });
        if round.is_empty() {
            break;
        }
        for it in round {
            let fit = (it.controller != Controller::Nobody).then(|| replace(cluster, &mut room, it.pod));
            let is_scheduled = fit.is_some_and(|fit| if fit.is_certain { fit.node.is_ok() } else { is_best });
            if let Some(left) = it.likely.and_then(|at| allowed.get_mut(at))
                && is_scheduled
                && becomes_ready(cluster, it).unwrap_or(is_best)
            {
                *left = left.saturating_add(1);
            }
            if is_scheduled && it.controller == Controller::Replicas && is_healthy(it.pod) {
                failing.extend(it.likely.and_then(|at| Some((failing_sibling(cluster, it.pod)?, at))));
            }
            let delayed_by = it.likely.filter(|_| !is_first);
            evicted.push(Eviction { pod: it.pod, controller: it.controller, to: fit.map(|fit| fit.node), delayed_by });
        }
    }
    Run { evicted, blocked: waiting.iter().filter_map(|it| Some((it.pod, it.likely?))).collect(), failing, gaps: room.gaps }
}

/// Whether a budget allows the eviction now. Only a healthy pod uses up one of the evictions that are `left`.
fn admit(pod: &Pod, budget: &Budget<'_>, left: &mut usize, case: Case) -> bool {
    if !is_healthy(pod) {
        return budget.evicts_unready.unwrap_or(case == Case::Best);
    }
    let is_allowed = *left > 0;
    *left = left.saturating_sub(1);
    is_allowed
}

/// The node of the replacement. A pod with a fixed `nodeName`, or one that tolerates the cordon, can return to the drained node.
fn replace<'a>(cluster: &'a Cluster, room: &mut Room<'a>, pod: &'a Pod) -> Fit<'a> {
    let home = Fit { node: pod.node.as_ref().map(|it| it.value.as_str()).ok_or(Why::NoNode), is_certain: true };
    if cluster.graph.workload_of(cluster, &pod.id).is_some_and(|it| it.root.at("spec.template.spec.nodeName").is_some()) {
        return home;
    }
    let fit = room.place(pod);
    let cordon = Seen::new("node.kubernetes.io/unschedulable:NoSchedule".to_owned(), Span::default());
    let cordoned = Node { taints: Some(vec![cordon]), ..Node::new("") };
    if fit.node.is_err() && untolerated(pod, &cordoned).is_empty() { home } else { fit }
}

/// Whether a replacement that fits is created and becomes ready; `None` if the paste does not show it.
fn becomes_ready(cluster: &Cluster, it: &Evictee<'_>) -> Option<bool> {
    let pod = it.pod;
    if !is_healthy(pod) {
        return Some(false);
    }
    let owner = pod.owner.as_ref().and_then(|owner| cluster.others.get(&owner.value));
    let field = |path: &str| owner.and_then(|owner| owner.at(path)).map(|seen| seen.value.as_str());
    match it.controller {
        Controller::Replicas => Some(failing_sibling(cluster, pod).is_none()),
        Controller::Job => field("spec.backoffLimit").map(|limit| limit != "0"),
        // In the middle of a rollout, the replacement may have another spec.
        Controller::StatefulSet if field("status.currentRevision") != field("status.updateRevision") => None,
        Controller::StatefulSet if field("spec.podManagementPolicy") != Some("Parallel") && has_unready_predecessor(cluster, pod) => {
            Some(false)
        }
        // Another pod of the set may fail because of its own data, or because of the template.
        Controller::StatefulSet => failing_sibling(cluster, pod).is_none().then_some(true),
        Controller::Node | Controller::Nobody | Controller::NotShown => None,
    }
}

/// A StatefulSet creates a pod only when all pods with a lower ordinal are ready.
fn has_unready_predecessor(cluster: &Cluster, pod: &Pod) -> bool {
    fn ordinal(pod: &Pod) -> Option<(&str, u32)> {
        let (set, number) = pod.id.name.rsplit_once('-')?;
        Some((set, number.parse().ok()?))
    }
    let Some((set, own)) = ordinal(pod) else { return false };
    cluster.pods_in(pod.id.namespace.as_deref()).any(|it| !is_healthy(it) && ordinal(it).is_some_and(|(of, n)| of == set && n < own))
}
