//! The impact of an incident in words: what is down, what still works, and what one more failure would do.

use crate::diagnose::families::node_trouble::{Trouble, node_trouble};
use crate::diagnose::finding::{Finding, Severity};
use crate::diagnose::hanging::unreplaced;
use crate::diagnose::queries::{list_names, on_lost_node};
use crate::diagnose::replicas::{Replicas, Serving};
use crate::diagnose::rule::Story;
use crate::i18n::Phrase;
use crate::kind::Kind;
use crate::model::cluster::Cluster;
use crate::model::node::Node;
use crate::model::object_ref::ObjectRef;
use crate::model::pod::Pod;
use crate::order::{Map, Set};
use crate::phrase;

/// How many workloads and Services are named.
const MOST: usize = 3;

/// Adds the impact of the findings of an incident to its story.
pub(crate) fn add(cluster: &Cluster, replicas: &Replicas<'_>, members: &[&Finding], story: &mut Story) {
    story.hit.extend(unreplaced(cluster, members));
    let down = down(cluster, members);
    if !down.is_empty() {
        let workloads = replicas.workloads_of(&down);
        // The finding itself names a single pod.
        if down.len() > 1 {
            story.hit.push(summary(cluster, workloads.len(), &down));
        }
        workloads_hit(&workloads, &down, story);
        for service in replicas.services_of(&down).into_iter().filter(|it| it.ready(&down).is_empty()).take(MOST) {
            story.hit.push(phrase!(
                "Service {name} does not answer: none of its pods is ready.",
                "Service {name} 无法响应：后端没有就绪的 Pod。",
                name = service.name,
            ));
        }
    }
    others(cluster, replicas, members, &down, story);
}

/// The pods that these findings take down: those they name that are not ready, and all pods of a lost node.
pub(crate) fn down<'a>(cluster: &'a Cluster, members: &[&Finding]) -> Set<&'a ObjectRef> {
    let grave = members.iter().filter(|it| it.severity >= Severity::Warning);
    let objects = grave.flat_map(|it| it.objects());
    let mut down: Vec<&ObjectRef> = Vec::new();
    for object in objects {
        match &object.kind {
            Kind::Node if lost(cluster, &object.name) => {
                // If the kubelet still reports, its pod states are current: pods on the host network keep working.
                let reports =
                    cluster.nodes.get(&object.name).and_then(|node| node_trouble(cluster, node)).is_some_and(|it| it.0 == Trouble::Network);
                let serves = |pod: &Pod| reports && pod.is_ready() == Some(true);
                down.extend(cluster.pods_on(&object.name).filter(|pod| !pod.is_over() && !serves(pod)).map(|pod| &pod.id));
            }
            Kind::Pod => {
                down.extend(cluster.pods.get(object).filter(|pod| pod.is_ready() == Some(false) && !pod.is_over()).map(|pod| &pod.id));
            }
            _ => {}
        }
    }
    down.into_iter().collect()
}

fn lost(cluster: &Cluster, node: &str) -> bool {
    cluster.nodes.get(node).and_then(Node::is_ready) == Some(false)
}

fn summary(cluster: &Cluster, workloads: usize, down: &Set<&ObjectRef>) -> Phrase {
    let mut by_namespace: Map<&str, usize> = Map::new();
    for pod in down {
        *by_namespace.slot(pod.namespace.as_deref().unwrap_or("?"), || 0) += 1;
    }
    // Without their namespaces, all that is known is how many.
    if by_namespace.keys().all(|it| *it == "?") {
        by_namespace.clear();
    }
    let which: Vec<String> = by_namespace.iter().map(|(namespace, n)| format!("{namespace}: {n}")).collect();
    let which = list_names(which.iter().map(String::as_str));
    let known = cluster.pods.len();
    if which.is_empty() {
        return phrase!(
            "{pods} of the {known} listed pods are not serving.",
            "列出的 {known} 个 Pod 中有 {pods} 个无法提供服务。",
            pods = down.len(),
            known = known
        );
    }
    match (down.len(), workloads) {
        (pods, 1) => phrase!(
            "{pods} pods of one workload are not serving ({which}).",
            "同一工作负载的 {pods} 个 Pod 无法提供服务（{which}）。",
            pods = pods,
            which = which,
        ),
        (pods, workloads) => phrase!(
            "{pods} of the {known} listed pods are not serving, in {workloads} workloads ({which}).",
            "列出的 {known} 个 Pod 中有 {pods} 个无法提供服务，属于 {workloads} 个工作负载（{which}）。",
            pods = pods,
            known = known,
            workloads = workloads,
            which = which,
        ),
    }
}

/// Workloads without a ready pod first. Those with one ready pod are at risk.
fn workloads_hit(workloads: &[Serving<'_>], down: &Set<&ObjectRef>, story: &mut Story) {
    // The summary covers workloads with a single pod.
    let several: Vec<(&Serving<'_>, Vec<&Pod>)> = workloads.iter().filter(|it| it.pods.len() > 1).map(|it| (it, it.ready(down))).collect();
    for (workload, _) in several.iter().filter(|(_, ready)| ready.is_empty()).take(MOST) {
        let (name, n) = (&workload.name, workload.pods.len());
        story.hit.push(phrase!("{name}: none of its {n} pods is ready.", "{name}：{n} 个 Pod 全部未就绪。", name = name, n = n));
    }
    for (workload, ready) in several.iter().filter(|(_, ready)| !ready.is_empty()).take(MOST) {
        let name = &workload.name;
        story.still_works.push(phrase!(
            "{name} still has {ready} of {n} pods.",
            "{name} 还有 {ready}/{n} 个 Pod 在工作。",
            name = name,
            ready = ready.len(),
            n = workload.pods.len(),
        ));
        if let [last] = ready.as_slice() {
            story.at_risk.push(phrase!(
                "{name} has one ready pod left, {pod}. If it fails, {name} is down.",
                "{name} 只剩一个就绪的 Pod：{pod}。它一旦失败，{name} 就完全不可用。",
                name = name,
                pod = last.id.name,
            ));
        }
    }
}

/// What the incident does not affect.
fn others(cluster: &Cluster, replicas: &Replicas<'_>, members: &[&Finding], down: &Set<&ObjectRef>, story: &mut Story) {
    let of_nodes = members.iter().any(|it| it.subject.kind == Kind::Node && lost(cluster, &it.subject.name));
    let ready = if of_nodes { cluster.nodes.values().filter(|node| node.is_ready() == Some(true)).count() } else { 0 };
    if ready > 0 {
        // Of a lost node this says most; a single workload less.
        story.still_works.insert(
            0,
            phrase!("Ready nodes: {ready} of {n}.", "{n} 个节点中有 {ready} 个为 Ready。", ready = ready, n = cluster.nodes.len(),),
        );
    }
    let unready =
        down.iter().filter(|id| cluster.pods.get(id).is_some_and(|pod| pod.is_ready() != Some(true) || on_lost_node(cluster, pod))).count();
    let rest = cluster.pods.len().saturating_sub(down.len());
    if !down.is_empty() && rest > 1 && story.still_works.is_empty() && unready == replicas.unready {
        story.still_works.push(phrase!("The other {rest} listed pods are ready.", "列表中其余 {rest} 个 Pod 均已就绪。", rest = rest));
    }
}
