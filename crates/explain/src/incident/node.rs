//! The row of nodes, and a failed node with its pods: which are stuck, which were replaced and where, and which will not be.

use std::collections::BTreeSet;

use porthole_base::i18n::Phrase;
use porthole_base::kind::Kind;
use porthole_base::order::SharedSort;
use porthole_base::phrase;
use porthole_base::pod_status::PodState;
use porthole_diagnose::command::command;
use porthole_diagnose::families::hanging::of_stateful_set;
use porthole_diagnose::result::finding::Finding;
use porthole_model::cluster::Cluster;
use porthole_model::component::Placement;
use porthole_model::node::Node;
use porthole_model::object_ref::ObjectRef;
use porthole_model::pod::Pod;
use porthole_model::query::pods::pod_status;
use porthole_model::query::workload::{replica_set, workload_name};

use crate::incident::{Form, Group, Item, State};
use crate::words::ago;

/// Maximum number of nodes, or of pods on one node, that are shown by name.
const MAX_ITEMS: usize = 12;

/// The node of a stuck pod, if several workloads are stuck on it and it is not known to be ready. Such a node is probably lost.
pub(crate) fn suspect<'a>(cluster: &'a Cluster, id: &ObjectRef) -> Option<&'a str> {
    let node = cluster.pods.get(id).filter(|pod| is_stuck(pod))?.node.as_ref()?;
    let together: BTreeSet<_> = cluster.pods_on(&node.value).filter(|pod| is_stuck(pod)).map(workload_name).collect();
    let answers = cluster.nodes.get(&node.value).is_some_and(|it| it.is_ready() == Some(true));
    (together.len() > 1 && !answers).then_some(node.value.as_str())
}

/// Whether a pod is stuck in Terminating or Unknown.
fn is_stuck(pod: &Pod) -> bool {
    matches!(pod.state(), PodState::Terminating | PodState::Lost)
}

/// The state of a node, from its STATUS.
fn state(node: &Node) -> State {
    match node.is_ready() {
        Some(true) if status_of(node).contains(',') => State::Look,
        Some(true) => State::Done,
        Some(false) => State::Failed,
        None => State::NotShown,
    }
}

fn status_of(node: &Node) -> &str {
    node.status.as_ref().map_or("", |it| it.value.as_str())
}

/// A node with its pods. Of the incident's `pods`, the stuck ones without a known node are assumed to be on this one.
pub(crate) fn group(cluster: &Cluster, name: &str, finding: Option<&&Finding>, pods: Vec<&Pod>) -> Group {
    let id = ObjectRef::node(name);
    let node = cluster.nodes.get(name);
    let mut item = Item::of(node.map_or(State::NotShown, state), &id);
    if node.is_none() {
        let step =
            command!("kubectl describe node {name}", name).step(phrase!("whether the kubelet is still reporting", "kubelet 是否仍在上报"));
        item = item.run(cluster, step);
    }
    if let Some(node) = node {
        item.notes.extend(node.status.as_ref().map(|it| Phrase::untranslated(it.value.as_str())));
        let since = node.conditions.get("Ready").and_then(|it| it.value.since).zip(cluster.now.as_ref());
        item.notes.extend(since.map(|(since, now)| now.value.0 - since.0).filter(|it| *it > 0).map(ago));
    }
    item.line = finding.and_then(|it| it.evidence.iter().next()).map(|it| it.span);
    let lost = pods.into_iter().filter(|pod| is_stuck(pod) && pod.node.is_none());
    let pods = cluster.pods_on(name).filter(|pod| !pod.has_finished()).chain(lost);
    let (own, pods): (Vec<&Pod>, Vec<&Pod>) = pods.partition(|pod| is_node_bound(pod));
    // The pod statuses from an unreachable kubelet are stale.
    let silent = node.map_or_else(|| pods.iter().any(|pod| is_stuck(pod)), |it| !it.answers());
    item.then = fates(cluster, &pods, silent);
    if !own.is_empty() {
        let words = phrase!("{n} per-node ‹pod|pods›", "{n} 个随节点运行的 Pod", n = own.len());
        let well = !silent && own.iter().all(|pod| pod.is_well() == Some(true));
        let state = if silent {
            State::NotShown
        } else if well {
            State::Done
        } else {
            State::Look
        };
        item.then.push(Item::new(state, words));
    }
    Group { title: phrase!("Node and pods", "节点及其 Pod"), form: Form::Cards, items: vec![item] }
}

/// A group for pods that are stuck together on an unknown node; `None` if there are fewer than three.
pub(crate) fn unnamed(cluster: &Cluster, finding: &Finding) -> Option<Group> {
    let pods: Vec<&Pod> =
        finding.objects().filter_map(|id| cluster.pods.get(id)).filter(|pod| is_stuck(pod) && pod.node.is_none()).collect();
    if pods.len() < 3 {
        return None;
    }
    let step = command!("kubectl get pods -A -o wide").step(phrase!("which node the pods are on", "这些 Pod 在哪个节点上"));
    let name = phrase!("Unknown node", "未知节点");
    let mut item = Item::new(State::NotShown, name).run(cluster, step);
    item.then = fates(cluster, &pods, true);
    Some(Group { title: phrase!("Node and pods", "节点及其 Pod"), form: Form::Cards, items: vec![item] })
}

/// The items for a node's pods, those without a replacement first. `silent` is set if the kubelet has stopped reporting.
fn fates(cluster: &Cluster, pods: &[&Pod], silent: bool) -> Vec<Item> {
    let mut taken: Vec<&ObjectRef> = Vec::new();
    let one = |pod: &&Pod| if silent || is_stuck(pod) { fate(cluster, pod, &mut taken) } else { reported(pod) };
    let mut items: Vec<Item> = pods.iter().map(one).collect();
    items.order_by_key(|item| (item.state != State::Failed, item.then.iter().any(|it| it.state == State::Done)));
    let more = items.len().saturating_sub(MAX_ITEMS);
    items.truncate(MAX_ITEMS);
    if more > 0 {
        items.push(Item::new(State::NotShown, phrase!("{n} more ‹pod|pods›", "另有 {n} 个 Pod", n = more)));
    }
    items
}

/// Whether a pod is tied to its node, so that it cannot be replaced elsewhere.
fn is_node_bound(pod: &Pod) -> bool {
    pod.owner.as_ref().is_some_and(|it| matches!(it.value.kind, Kind::DaemonSet | Kind::Node))
        || pod.component.as_ref().is_some_and(|it| it.placement != Placement::Replicas)
}

/// The item for a pod whose kubelet still reports.
fn reported(pod: &Pod) -> Item {
    let state = pod.is_well().map_or(State::NotShown, |well| if well { State::Done } else { State::Failed });
    Item::of(state, &pod.id).note(Phrase::untranslated(pod_status(pod)))
}

/// The item for a pod whose kubelet has stopped reporting, with its replacement. `taken` holds the replacements already assigned.
fn fate<'a>(cluster: &'a Cluster, pod: &Pod, taken: &mut Vec<&'a ObjectRef>) -> Item {
    let is_stuck = is_stuck(pod);
    let item = Item::of(if is_stuck { State::Failed } else { State::NotShown }, &pod.id);
    let mut item = item.note(if is_stuck {
        Phrase::untranslated(pod_status(pod))
    } else {
        phrase!("last status: {status}", "最后状态：{status}", status = pod_status(pod))
    });
    let age = |pod: &Pod| pod.age_secs.as_ref().map(|it| it.value);
    if let Some(set) = replica_set(pod) {
        let other = |candidate: &&'a Pod| {
            let younger = age(candidate).zip(age(pod)).is_some_and(|(it, this)| it < this);
            let elsewhere = candidate.node.is_none() || candidate.node != pod.node;
            replica_set(candidate) == Some(set) && younger && elsewhere && !candidate.is_over() && !taken.contains(&&candidate.id)
        };
        let newest = cluster.pods_related(pod.id.namespace.as_deref(), set).filter(other).min_by_key(|it| age(it));
        if let Some(new) = newest {
            taken.push(&new.id);
            let state = if new.is_well() == Some(true) { State::Done } else { State::Look };
            let mut then = Item::of(state, &new.id).note(Phrase::untranslated(pod_status(new)));
            then.notes.extend(new.node.as_ref().map(|it| Phrase::untranslated(it.value.as_str())));
            item.then.push(then);
        }
    } else if of_stateful_set(pod) && is_stuck {
        // The controller does not create a pod with the same name until the old one is gone. Source: kubernetes.io, "Force Delete
        // StatefulSet Pods".
        let words = phrase!("not replaced until the node recovers or is deleted", "节点恢复或被删除之前不会有替代 Pod");
        item.then.push(Item::new(State::Failed, words));
    }
    item
}
