//! What a pod needs from a node. These providers explain nothing on another node.

use std::collections::{BTreeMap, BTreeSet};

use porthole_model::component::Role;
use porthole_model::identity::{Basis, role_of};
use porthole_model::node::Node;
use porthole_model::query::pods::uses_host_network;

use crate::families::pending::{blocking_cordons, closed_home, waits_for_lost_node};
use crate::join::dependants::cluster_wide::{outage, outage_of_role, waits_for_node};
use crate::join::dependants::{Providers, Shared};
use crate::join::faults::{Explanation, Fault, Faults, Key, MAX_CAUSES, is_node_down};
use crate::prelude::*;
use crate::texts::join_dependants as texts;

const NODES: Key = Key::Kind(Kind::Node, None);

fn node_of<'a>(cluster: &'a Cluster, id: &'a ObjectRef) -> Option<&'a str> {
    if id.kind == Kind::Node { Some(&id.name) } else { Some(&cluster.pods.get(id)?.node.as_ref()?.value) }
}

/// The nodes of all objects of a fault; `None` if one is unknown.
fn nodes_of<'a>(cluster: &'a Cluster, fault: &Fault<'a>) -> Option<BTreeSet<&'a str>> {
    fault.failing.iter().map(|id| node_of(cluster, id)).collect()
}

/// The causes on each of these nodes; none if one of them has no cause.
fn on_each(nodes: &BTreeSet<&str>, causes_on: &dyn Fn(&str) -> Vec<usize>) -> Vec<usize> {
    let mut all = Vec::new();
    for node in nodes {
        let causes = causes_on(node);
        if causes.is_empty() {
            return causes;
        }
        all.extend(causes);
    }
    all
}

/// An agent without a probe stays ready while it fails, so its errors count too.
fn stopping_agent(faults: &Faults<'_>, role: Role, node: &str) -> Vec<usize> {
    let agents = faults.input.pods_on(node).filter(|pod| pod.component.as_ref().is_some_and(|component| component.role == role));
    agents.flat_map(|pod| faults.find(&Key::Object(pod.id.clone()), &|fault| !fault.phases.is_empty())).collect()
}

/// Pods wait because nodes are not Ready, or because every node has a taint.
pub(super) fn schedulable_node(providers: &Providers<'_>, effect: &Fault<'_>) -> Option<Explanation> {
    let input = providers.input;
    if !waits_for_node(effect) {
        return None;
    }
    if input.has_no_ready_node() && effect.is_open() {
        let causes = [NODES, Key::Kind(Kind::Cluster, None)].iter().flat_map(|key| providers.find(key, &is_node_down)).collect();
        return Explanation::new(causes, say!(no_ready_node), Basis::Proved);
    }
    let would_accept = input.pods.get(&effect.subject).and_then(|pod| waits_for_lost_node(input, pod));
    let is_awaited =
        |fault: &Fault<'_>| input.nodes.get(&fault.subject.name).zip(would_accept.as_ref()).is_some_and(|(node, test)| test(node));
    let taints_all = |fault: &Fault<'_>| {
        let is_quoted = |node: &Node| node.taints.iter().flatten().any(|taint| fault.evidence.iter().any(|line| line.span == taint.span));
        fault.reading.is_some() && !input.nodes.is_empty() && input.nodes.values().all(is_quoted)
    };
    Explanation::new(providers.find(&NODES, &|fault| is_node_down(fault) && is_awaited(fault)), say!(node_not_ready), Basis::Proved)
        .or_else(|| Explanation::new(providers.find(&NODES, &taints_all), say!(all_tainted), Basis::Proved))
        .or_else(|| {
            providers.once(Shared::LostWorkers, &|| lost_workers(providers)).filter(|_| effect.is_open() && effect.messages.is_empty())
        })
}

/// Only nodes of the control plane are left, which usually take no applications.
fn lost_workers(providers: &Providers<'_>) -> Option<Explanation> {
    let mut workers = providers.input.nodes.values().filter(|node| !node.is_control_plane()).peekable();
    let has_none = workers.peek().is_some() && workers.all(|node| node.is_ready() == Some(false));
    let is_listed = providers.input.scope.covers_all(&Kind::Node);
    Explanation::new(providers.find(&NODES, &is_node_down), say!(no_ready_worker), Basis::Guessed).filter(|_| has_none && is_listed)
}

pub(super) fn uncordoned_node(providers: &Providers<'_>, effect: &Fault<'_>) -> Option<Explanation> {
    let input = providers.input;
    if !waits_for_node(effect) || effect.site().contains(&Site::Storage) {
        return None;
    }
    // One finding has all nodes that keep a pod waiting, so the first of them decides.
    let is_blocking = effect.pods(input).find_map(|pod| blocking_cordons(input, pod))?;
    let node = input.nodes.values().find(|node| is_blocking(node))?;
    let causes = providers.find(&Key::Object(node.id.clone()), &|fault| fault.phases == [Phase::Schedule]);
    Explanation::new(causes, say!(cordoned), Basis::Proved)
}

/// Whatever has closed the node that holds a pod's volume: a cordon, a taint, pressure or an outage.
pub(super) fn node_of_volume(providers: &Providers<'_>, effect: &Fault<'_>) -> Option<Explanation> {
    if !waits_for_node(effect) {
        return None;
    }
    let (node, basis) = closed_home(providers.input, providers.input.pods.get(&effect.subject)?)?;
    let closes = |fault: &Fault<'_>| {
        fault.subject.kind == Kind::Node
            && (fault.phases == [Phase::Schedule] || is_node_down(fault) || (node.has_pressure() && fault.rule.is_some()))
    };
    Explanation::new(providers.find(&Key::Object(node.id.clone()), &closes), say!(holds_volume), basis)
}

/// Only the kubelet can report that a pod is ready or has stopped.
pub(super) fn kubelet(providers: &Providers<'_>, effect: &Fault<'_>) -> Option<Explanation> {
    let input = providers.input;
    let reports_outage = |fault: &Fault<'_>| fault.quotes(input).any(|message| message.statement.reason == Some("NodeNotReady"));
    let is_stuck = effect.phases == [Phase::Stop] && effect.is_open() && effect.site().is_empty();
    let is_unknown = effect.messages.is_empty() && input.pods.get(&effect.subject).is_some_and(|pod| pod.state() == PodState::Lost);
    if effect.subject.kind != Kind::Pod || !is_stuck && !is_unknown && (effect.rule.is_some() || !reports_outage(effect)) {
        return None;
    }
    let because = if is_stuck {
        say!(kubelet_confirms)
    } else if is_unknown {
        say!(kubelet_reports)
    } else {
        say!(pods_of_lost_node)
    };
    let is_down = |fault: &Fault<'_>| is_node_down(fault) || reports_outage(fault);
    if let Some(nodes) = nodes_of(input, effect) {
        return Explanation::new(
            on_each(&nodes, &|node| providers.find(&Key::Object(ObjectRef::node(node)), &is_down)),
            because,
            Basis::Proved,
        );
    }
    let causes = providers.find(&NODES, &is_down);
    if (is_stuck || is_unknown) && causes.len() > 1 || is_stuck && effect.wholes.len() == 1 {
        return None;
    }
    Explanation::new(causes, because, Basis::Guessed)
}

/// An installer fails on a broken node without naming it, and unrelated pods there fail alike.
pub(super) fn working_node(providers: &Providers<'_>, effect: &Fault<'_>) -> Option<Explanation> {
    if effect.subject.kind == Kind::Cluster && effect.depth == Depth::Outcome {
        let is_fatal = |fault: &Fault<'_>| fault.reading.is_some() && fault.severity == Severity::Critical && fault.depth > effect.depth;
        return Explanation::new(providers.find(&NODES, &is_fatal), say!(needs_node), Basis::Proved);
    }
    if effect.subject.kind != Kind::Pod || effect.depth == Depth::Cause && !effect.is_symptom() {
        return None;
    }
    let has_these_pods = |fault: &Fault<'_>| fault.site() == [Site::Node] && fault.depth == Depth::State && fault.is_symptom();
    Explanation::new(providers.find(&Key::Object(effect.subject.clone()), &has_these_pods), say!(fails_with_others), Basis::Proved)
}

/// A runtime that keeps recreating sandboxes restarts the containers of its node.
pub(super) fn sandbox(providers: &Providers<'_>, effect: &Fault<'_>) -> Option<Explanation> {
    let input = providers.input;
    let has_restarted = input.pods.get(&effect.subject)?.restarts.as_ref()?.value.count > 0;
    if !has_restarted || effect.depth > Depth::Failure || !matches!(effect.phases, [Phase::Run | Phase::Ready]) {
        return None;
    }
    let mut found = providers.once(Shared::Sandboxes, &|| {
        let of_runtime = providers.all.iter().filter(|fault| fault.is_symptom() && fault.site() == [Site::Runtime]);
        Explanation::new(of_runtime.map(|fault| fault.at).collect(), say!(sandbox_recreated), Basis::Proved)
    })?;
    match node_of(input, &effect.subject) {
        Some(own) => {
            found
                .causes
                .retain(|at| providers.all.get(*at).and_then(|cause| node_of(input, &cause.subject)).is_none_or(|node| node == own));
        }
        None => found.basis = Basis::Guessed,
    }
    Some(found)
}

/// A pod needs the network agent to get its sandbox, and to release it.
pub(super) fn pod_network(providers: &Providers<'_>, effect: &Fault<'_>) -> Option<Explanation> {
    let input = providers.input;
    let is_on_host = match input.pods.get(&effect.subject) {
        Some(pod) => uses_host_network(input, pod),
        None => role_of(input, &effect.subject).is_some_and(|(role, _)| role.uses_host_network()),
    };
    let is_of_pod = effect.subject.kind == Kind::Pod && !is_on_host;
    let is_placed = effect.depth == Depth::State && effect.is_in(Phase::Run) && node_of(input, &effect.subject).is_some();
    let lacks_sandbox = (effect.is_in(Phase::Sandbox) || is_placed) && effect.pods(input).all(|pod| pod.ip.is_none());
    let is_stuck = effect.phases == [Phase::Stop] && effect.depth == Depth::State;
    if !(is_of_pod && (lacks_sandbox || is_stuck) || effect.has_tag(Tag::NoPodNetwork)) {
        return None;
    }
    let Some(nodes) = nodes_of(input, effect) else { return providers.once(Shared::Role(Role::Cni), &|| network_outage(providers)) };
    let blocks = |fault: &Fault<'_>| fault.has_tag(Tag::BlocksSandboxes) || is_node_down(fault) && fault.site().contains(&Site::Network);
    let causes_on = |node: &str| {
        // The message may name just the first pod that it stopped.
        let waiting = input.pods_on(node).filter(|pod| pod.is_ready() != Some(true)).take(MAX_CAUSES).map(|pod| pod.id.clone());
        let reported = waiting.chain([ObjectRef::node(node)]).flat_map(|id| providers.find(&Key::Object(id), &blocks));
        reported.chain(stopping_agent(providers, Role::Cni, node)).collect()
    };
    Explanation::new(on_each(&nodes, &causes_on), say!(no_pod_network), Basis::Proved)
}

/// Every agent of one network is down. A cluster can have two, of which either may be in use.
fn network_outage(faults: &Faults<'_>) -> Option<Explanation> {
    let mut networks: BTreeMap<_, Vec<&Pod>> = BTreeMap::new();
    for agent in faults.input.pods_of(Role::Cni) {
        networks.entry(agent.component.as_ref().map(|component| &component.product)).or_default().push(agent);
    }
    networks.values().find_map(|agents| outage(faults, Role::Cni, agents, say!(no_pod_network)))
}

/// The caller's own kube-proxy leads a connection to the pods of a Service. An answer shows that it did.
pub(super) fn service_proxy(providers: &Providers<'_>, effect: &Fault<'_>) -> Option<Explanation> {
    let (input, call) = (providers.input, effect.call.as_ref()?);
    let has_ready_target = || call.to.iter().any(|id| id.kind == Kind::Service && !input.graph.is_down(input, id));
    let is_unanswered = effect.has_tag(Tag::Unreachable) || effect.site() == [Site::Entry, Site::Service];
    if !is_unanswered || effect.reading.is_none() || !has_ready_target() {
        return None;
    }
    match node_of(input, &call.from) {
        Some(node) => Explanation::new(stopping_agent(providers, Role::KubeProxy, node), say!(stale_proxy), Basis::Proved),
        None => outage_of_role(providers, Role::KubeProxy, &say!(stale_proxy)),
    }
}
