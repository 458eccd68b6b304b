//! The sixth stage: orders incidents by what users lose. Nothing else decides what comes first.

mod paste;
mod usage;

use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};

use porthole_model::component::Role;
use porthole_model::graph::Relation;
use porthole_model::health::Health;
use porthole_model::node::Node;
use porthole_model::query::pods::pod_reason;
use porthole_model::query::replicas::Replicas;
use porthole_model::topology::Presence;

use crate::families::leftovers;
use crate::join::Cascade;
use crate::prelude::*;
use crate::rank::usage::Usage;
use crate::read::standing::requests::{Outage, outage_of};
use crate::views::alike::MIN_WORKLOADS;

/// Losing one node of this many costs little, if every workload still has a ready pod.
const MANY_NODES: usize = 10;

/// The impact on users, smallest first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Loss {
    /// Nothing uses it, and it is idle or has been broken for over a week.
    Unused,
    /// Nothing that the text shows.
    Unknown,
    /// Some replicas, or one node of many.
    Capacity,
    /// A workload has no ready pod.
    Workload,
    /// Other workloads call that workload.
    Dependency,
    /// Users reach that workload, directly or through its callers.
    Entry,
    /// Nodes, DNS or the pod network.
    Platform,
    /// The control plane, or the access to it.
    ControlPlane,
}

/// The weight of an incident. The fields are compared in this order, and the greatest comes first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
#[expect(clippy::struct_excessive_bools, reason = "each is one step of the comparison")]
pub(crate) struct Rank {
    /// What runs comes before a manifest that was not applied.
    pub is_live: bool,
    /// In a paste, a cause comes before a symptom that it could explain, even if nothing proves the reference.
    pub may_explain_others: bool,
    pub severity: Severity,
    pub loss: Loss,
    pub is_fresh: bool,
    pub effects: usize,
    pub is_specific: bool,
    pub depth: Depth,
    /// Of two bare states, the one with a message says more.
    pub quotes_error: bool,
    /// How many incidents have a pod in the same state, if they are several. One of a wave matters more than a single fault beside it.
    pub alike: usize,
    pub pods_down: usize,
    pub confidence: Confidence,
}

/// Severity follows the loss: an incident is critical if it leaves a Service without a ready pod that something calls or routes to,
/// fails most of the requests of users to a route, or fails all requests to a backend.
pub(super) fn raise_outages(cluster: &Cluster, outages: &[Outage<'_>], candidates: &mut [Candidate], cascades: &[Cascade]) {
    let graph = &cluster.graph;
    let is_used = |service: &ObjectRef| {
        let is_own = |caller: &ObjectRef| graph.services_of(caller).any(|it| it == service);
        graph.references_to(service).any(|it| it.relation == Relation::Routes || it.relation.is_call() && !is_own(&it.from))
    };
    let mostly_failing: BTreeSet<&ObjectRef> =
        outages.iter().filter(|outage| outage.have_most_failed()).map(|outage| outage.subject).collect();
    let all_failing: BTreeSet<&ObjectRef> =
        outages.iter().filter(|outage| outage.have_all_failed(cluster)).map(|outage| outage.subject).collect();
    let has_critical_root =
        cascades.iter().filter_map(|cascade| candidates.get(cascade.root)).any(|root| root.severity == Severity::Critical);
    let mut usage = Usage::new(cluster);
    for cascade in cascades {
        // A failed call only says that another program fails, and must not overtake a fault that may be the reason.
        let may_be_effect = has_critical_root && candidates.get(cascade.root).is_some_and(|root| root.call.is_some());
        let members = cascade.members().filter_map(|at| candidates.get(at)).filter(|it| it.is_alarm());
        let fails_users = members.clone().any(|member| {
            member.has_tag(Tag::FailsRequests)
                && (cascades.len() == 1 || !candidates.get(cascade.root).is_some_and(|root| is_count_of_unknown_backend(outages, root)))
                && mostly_failing.contains(&member.subject)
                && (member.subject.kind != Kind::Pod
                    || (all_failing.contains(&&member.subject) && !may_be_effect)
                    || usage.loss(&member.subject) >= Loss::Entry)
        });
        let has_failed_call = members.clone().any(|member| member.call.is_some());
        let services: BTreeSet<&ObjectRef> =
            members.flat_map(Candidate::objects).flat_map(|id| graph.services_behind(cluster, id)).collect();
        let is_down = |service: &ObjectRef| graph.is_down(cluster, service) || (has_failed_call && graph.has_no_pods(cluster, service));
        let is_outage = fails_users || services.iter().any(|it| is_down(it) && is_used(it));
        if let Some(root) = candidates
            .get_mut(cascade.root)
            .filter(|it| is_outage && it.is_alarm() && (fails_users || it.confidence > Confidence::Possible))
        {
            root.severity = Severity::Critical;
        }
    }
}

/// The cascades with their ranks, the first incident first. Ties keep the order of the findings.
/// The candidates from `live` on are about manifests that were not applied.
pub(super) fn rank(
    cluster: &Input<'_>,
    replicas: &Replicas<'_>,
    candidates: &[Candidate],
    cascades: Vec<Cascade>,
    live: usize,
) -> Vec<(Cascade, Rank)> {
    let mut usage = Usage::new(cluster);
    let ranked = cascades.into_iter().filter_map(|cascade| {
        let rank = rank_of(cluster, replicas, &mut usage, candidates, &cascade)?;
        let is_live = cascade.root < live;
        Some((cascade, Rank { is_live, ..rank }))
    });
    let mut ranked: Vec<(Cascade, Rank)> = ranked.collect();
    count_alike(cluster, candidates, &mut ranked);
    ranked.order_by_key(|(_, rank)| Reverse(*rank));
    let roots: Vec<&Candidate> = ranked.iter().filter_map(|(cascade, _)| candidates.get(cascade.root)).collect();
    let first = paste::log_of_crashes(cluster, &roots);
    let later = paste::later_cause(cluster, &roots, first.unwrap_or_default());
    // The headline has the severity of the first incident, which must not drop because the cause was found.
    let passed = later.and(ranked.get(first.unwrap_or_default())).map_or(Severity::Info, |(_, rank)| rank.severity);
    if let Some((_, rank)) = later.or(first).and_then(|at| ranked.get_mut(at)) {
        (rank.may_explain_others, rank.severity) = (true, rank.severity.max(passed));
        ranked.order_by_key(|(_, rank)| Reverse(*rank));
    }
    ranked
}

fn count_alike(cluster: &Cluster, candidates: &[Candidate], ranked: &mut [(Cascade, Rank)]) {
    let mut by_state: BTreeMap<(&str, &str), Vec<&mut Rank>> = BTreeMap::new();
    for (cascade, rank) in ranked {
        let Some(root) = candidates.get(cascade.root).filter(|root| root.is_alarm()) else { continue };
        if let Some(pod) = cluster.pods.get(&root.subject) {
            let state = if pod.is_in_crash_loop() { "CrashLoopBackOff" } else { pod_reason(pod) };
            by_state.entry((root.id, state)).or_default().push(rank);
        }
    }
    for ranks in by_state.into_values().filter(|ranks| ranks.len() >= MIN_WORKLOADS) {
        let count = ranks.len();
        for rank in ranks {
            rank.alike = count;
        }
    }
}

fn rank_of(
    cluster: &Input<'_>,
    replicas: &Replicas<'_>,
    usage: &mut Usage<'_>,
    candidates: &[Candidate],
    cascade: &Cascade,
) -> Option<Rank> {
    let root = candidates.get(cascade.root)?;
    let members: Vec<&Candidate> = cascade.members().filter_map(|at| candidates.get(at)).collect();
    let objects = || members.iter().flat_map(|it| it.objects());
    let down = pods_down(cluster, members.iter().filter(|it| it.is_alarm()).flat_map(|it| it.objects()));
    let is_outage = replicas.workloads_of(&down).iter().any(|it| it.ready(&down).is_empty())
        || objects().any(|id| has_no_ready_pod(cluster, id))
        || members.iter().any(|member| member.has_tag(Tag::FailsRequests));
    let nodes = members.iter().filter(|it| it.subject.kind == Kind::Node).count();
    let is_spare = !is_outage && !down.is_empty() && nodes * MANY_NODES < cluster.nodes.len();
    // A warning without an object shows a loss of the control plane only if a rule found errors. A refused command does not, and neither
    // does a risk that follows from versions or flags.
    let has_errors = root.rule.is_some() && !root.messages.is_empty();
    let shows_loss = |it: &&&Candidate| {
        it.subject.kind != Kind::Cluster
            || it.severity == Severity::Critical && (cluster.pods.is_empty() || is_about_cluster(it))
            || has_errors
    };
    let of_platform = members
        .iter()
        .filter(shows_loss)
        .map(|it| platform_loss(cluster, &it.subject, is_spare, it.severity))
        .max()
        .unwrap_or(Loss::Unknown);
    let is_degraded = !down.is_empty() || objects().any(|id| cluster.health(id) == Health::Harmed);
    let of_workloads = if is_count_of_unknown_backend(&cluster.outages, root) {
        Loss::Capacity
    } else if is_outage {
        let is_called = members.iter().any(|member| member.call.is_some()) && root.call.is_none();
        objects().map(|id| usage.loss(id)).chain(is_called.then_some(Loss::Dependency)).max().unwrap_or(Loss::Workload)
    } else if is_degraded {
        Loss::Capacity
    } else {
        Loss::Unknown
    };
    let loss = of_platform.max(of_workloads);
    // A custom resource among the effects is waiting for these pods.
    let is_stale = !down.is_empty()
        && objects().all(|id| !matches!(id.kind, Kind::Other(_)))
        && down
            .iter()
            .filter_map(|id| cluster.pods.get(id))
            .all(|pod| leftovers::has_failed_for_long(pod) || leftovers::is_forgotten(cluster, pod));
    let is_unused = is_stale || is_outage && objects().all(|id| usage.is_idle(id));
    Some(Rank {
        is_live: true,
        may_explain_others: false,
        severity: members.iter().map(|it| it.severity).max()?,
        loss: if is_unused && loss <= Loss::Workload { Loss::Unused } else { loss },
        is_fresh: !root.messages.is_empty() || !objects().all(|id| leftovers::is_old(cluster, id)),
        effects: cascade.effects.len(),
        is_specific: !root.is_vague() && root.confidence > Confidence::Possible,
        depth: if root.is_bare_wait(cluster) { root.depth.min(Depth::State) } else { root.depth },
        quotes_error: root.depth == Depth::State && !root.messages.is_empty(),
        alike: 0,
        pods_down: down.len(),
        confidence: root.confidence,
    })
}

/// An error without an object may come from any program or tool, unless it is about a part of the cluster.
fn is_about_cluster(candidate: &Candidate) -> bool {
    candidate.rule.is_some()
        || candidate.site().iter().any(|site| !matches!(site, Site::Pod | Site::Kubectl | Site::External | Site::Config))
}

/// The pods that are down if these objects are at fault: the unready pods among them, and all pods of a lost node.
pub(super) fn pods_down<'a, 'b>(cluster: &'a Cluster, objects: impl Iterator<Item = &'b ObjectRef>) -> BTreeSet<&'a ObjectRef> {
    let mut down: Vec<&ObjectRef> = Vec::new();
    for object in objects {
        match &object.kind {
            Kind::Node if is_not_ready(cluster, &object.name) => {
                let pods = cluster.pods_on(&object.name);
                down.extend(pods.filter(|pod| !pod.is_over() && cluster.is_serving(pod) != Some(true)).map(|pod| &pod.id));
            }
            Kind::Pod => {
                down.extend(
                    cluster.pods.get(object).filter(|pod| cluster.is_serving(pod) == Some(false) && !pod.is_over()).map(|pod| &pod.id),
                );
            }
            _ => {}
        }
    }
    down.into_iter().collect()
}

pub(super) fn is_not_ready(cluster: &Cluster, node: &str) -> bool {
    cluster.nodes.get(node).and_then(Node::is_ready) == Some(false)
}

/// Whether the object is a workload or a Service that serves nothing.
fn has_no_ready_pod(cluster: &Cluster, id: &ObjectRef) -> bool {
    cluster.others.get(id).is_some_and(|it| match id.kind {
        Kind::Service => cluster.no_endpoints(it).is_some(),
        Kind::Deployment | Kind::StatefulSet => it.replicas().is_some_and(|replicas| replicas.ready == 0),
        _ => false,
    })
}

/// The cluster-wide impact of a fault of this object.
fn platform_loss(cluster: &Cluster, object: &ObjectRef, is_spare_node: bool, severity: Severity) -> Loss {
    match &object.kind {
        Kind::Cluster => Loss::ControlPlane,
        Kind::Node if cluster.nodes.get(&object.name).is_some_and(Node::is_control_plane) => Loss::ControlPlane,
        Kind::Node if is_spare_node => Loss::Capacity,
        Kind::Node => Loss::Platform,
        Kind::Pod if cluster.health(object) == Health::Healthy && severity != Severity::Critical => Loss::Unknown,
        Kind::Pod => match cluster.pods.get(object).and_then(|pod| pod.component.as_ref()).map(|it| it.role) {
            Some(Role::ApiServer | Role::Etcd | Role::ControllerManager | Role::Scheduler) => Loss::ControlPlane,
            Some(Role::Dns | Role::Cni) if !is_spare_node => Loss::Platform,
            None if is_missing_etcd(cluster, object) => Loss::ControlPlane,
            _ => Loss::Unknown,
        },
        _ => Loss::Unknown,
    }
}

fn is_missing_etcd(cluster: &Cluster, object: &ObjectRef) -> bool {
    cluster.topology.control_plane.iter().any(|it| matches!(&it.etcd, Presence::Absent { expected, .. } if expected == object))
}

/// Whether a proxy only counts the failures of a backend that the text does not show. Any broken workload may be that backend.
fn is_count_of_unknown_backend(outages: &[Outage<'_>], root: &Candidate) -> bool {
    root.has_tag(Tag::FailsRequests)
        && root.messages.is_empty()
        && outage_of(outages, &root.subject).is_some_and(Outage::has_unknown_backend)
}
