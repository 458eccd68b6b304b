//! Questions about what happens when something fails.
//!
//! Sources: kubernetes.io, "Nodes", "Taints and Tolerations", "Disruptions" and "Force Delete StatefulSet Pods"; pkg/controller/nodelifecycle.

use porthole_base::i18n::Phrase;
use porthole_base::kind::Kind;
use porthole_explain::whatif::timing::tolerates;
use porthole_model::cluster::Other;
use porthole_model::component::Placement;
use porthole_model::node::Node;
use porthole_model::pod::Pod;
use porthole_model::query::pods::pod_line;
use porthole_model::query::workload::replica_set;

use crate::lesson::case::{Case, Input, plain};
use crate::lesson::questions::store::members;

/// The worker nodes. The control plane survives their loss, so their pods are evicted and replaced as usual.
pub(crate) fn workers<'a>(input: &Input<'a>) -> Vec<&'a Node> {
    let all = || input.cluster.nodes.values();
    let ready = all().filter(|node| node.status.as_ref().is_some_and(|it| it.value == "Ready")).count();
    // With fewer nodes, there may be none left to take the pods.
    if ready < 3 || ready < input.cluster.nodes.len() {
        return Vec::new();
    }
    all().filter(|it| it.roles_seen.is_some() && !it.is_control_plane()).collect()
}

/// Whether the pod tolerates an unreachable node for the default five minutes, as far as the text shows.
fn has_default_toleration(pod: &Pod) -> bool {
    tolerates(pod, 300) == Some(300)
}

fn replaceable(pod: &Pod) -> bool {
    replica_set(pod).is_some() && !pod.is_over() && has_default_toleration(pod)
}

fn per_node(pod: &Pod) -> bool {
    match &pod.owner {
        Some(owner) => owner.value.kind == Kind::DaemonSet,
        None => pod.component.as_ref().is_some_and(|it| it.placement == Placement::PerNode) && replica_set(pod).is_none(),
    }
}

/// Whether the pod belongs to a StatefulSet.
pub(crate) fn is_stateful(input: &Input<'_>, pod: &Pod) -> bool {
    let set = pod.id.name.rsplit_once('-').map(|(set, _)| set);
    let listed =
        || input.cluster.others_of(&Kind::StatefulSet).any(|it| Some(it.id.name.as_str()) == set && it.id.namespace == pod.id.namespace);
    pod.owner.as_ref().map_or_else(listed, |it| it.value.kind == Kind::StatefulSet)
}

/// A worker, one of its pods that matches `wanted`, and up to three of its pods that a controller would replace.
fn fates<'a>(input: &Input<'a>, wanted: &dyn Fn(&Pod) -> bool) -> Option<(&'a Node, &'a Pod, Vec<&'a Pod>)> {
    let of = |node: &'a Node| {
        let pod = input.cluster.pods_on(&node.id.name).find(|pod| !pod.is_over() && wanted(pod))?;
        let others: Vec<&Pod> = input.cluster.pods_on(&node.id.name).filter(|it| replaceable(it)).take(3).collect();
        Some((node, pod, others))
    };
    input.pick(workers(input).into_iter().filter_map(of).filter(|(.., others)| !others.is_empty()).collect())
}

fn case_for(node: &Node, pod: &Pod, others: &[&Pod]) -> Case {
    let case = Case::new().of(&node.id.name).with("node", &node.id.name).with("pod", &pod.id.name);
    let case = case.show(pod_line(pod), Phrase::untranslated(&pod.id.name));
    others.iter().fold(case, |case, it| case.or(vec![plain("other", &it.id.name)]).show(pod_line(it), Phrase::untranslated(&it.id.name)))
}

/// A node loses power. When is a pod of a Deployment replaced?
pub(crate) fn power_cut(input: &Input<'_>) -> Option<Case> {
    let (node, pod, _) = fates(input, &replaceable)?;
    Some(case_for(node, pod, &[]))
}

/// Which pod is not replaced without manual intervention?
pub(crate) fn waits_for_a_person(input: &Input<'_>) -> Option<Case> {
    let (node, pod, others) = fates(input, &|pod| is_stateful(input, pod))?;
    Some(case_for(node, pod, &others))
}

/// Which pod is never evicted?
pub(crate) fn stays(input: &Input<'_>) -> Option<Case> {
    let (node, pod, others) = fates(input, &per_node)?;
    Some(case_for(node, pod, &others))
}

/// A node only loses its network. Do its containers stop?
pub(crate) fn cut_off(input: &Input<'_>) -> Option<Case> {
    // The question makes sense only for a running pod.
    let (node, pod, _) = fates(input, &|pod| replaceable(pod) && pod.is_ready() == Some(true))?;
    Some(case_for(node, pod, &[]))
}

/// What does `Running` mean for a pod on an unreachable node?
pub(crate) fn old_news(input: &Input<'_>) -> Option<Case> {
    let silent =
        |node: &&Node| node.conditions.get("Ready").is_some_and(|it| it.value.status == "Unknown") && node.is_ready() == Some(false);
    let running = |node: &Node| {
        let pods = input.cluster.pods_on(&node.id.name);
        pods.filter(|pod| pod.status.as_ref().is_some_and(|it| it.value == "Running")).map(|pod| (node.id.name.clone(), pod)).next()
    };
    let (name, pod) = input.pick(input.cluster.nodes.values().filter(silent).filter_map(running).collect())?;
    let ready = input.cluster.nodes.get(&name)?.conditions.get("Ready")?.span;
    let case = Case::new().of(&pod.id.name).with("node", &name).with("pod", &pod.id.name).cell("STATUS", pod.status.as_ref()?);
    Some(case.show(ready, Phrase::untranslated("Ready Unknown")))
}

/// Why are no pods evicted when every node is lost?
pub(crate) fn all_lost(input: &Input<'_>) -> Option<Case> {
    let nodes = &input.cluster.nodes;
    let whole = input.cluster.scope.covers_all(&Kind::Node) && nodes.len() > 1;
    (whole && nodes.values().all(|it| it.is_ready() == Some(false))).then_some(())?;
    let cells = nodes.values().filter_map(|it| it.status.as_ref()).take(5);
    Some(cells.fold(Case::new().with("n", nodes.len()), |case, it| case.cell("STATUS", it)))
}

/// A disruption budget with its number of allowed disruptions.
fn budget(input: &Input<'_>, none: bool) -> Option<Case> {
    const ALLOWED: &[&str] = &["ALLOWED DISRUPTIONS", "Status.Allowed disruptions", "status.disruptionsAllowed"];
    let all: Vec<_> = input.cluster.others_of(&Kind::PodDisruptionBudget).filter(|it| it.field_number(ALLOWED).is_some()).collect();
    // One that selects no pod protects none.
    let held = |it: &Other| it.field_number(ALLOWED) == Some(0) && it.field_number(&["Status.Total", "status.expectedPods"]) != Some(0);
    let it = input.pick(all.iter().filter(|it| !none || held(it)).collect())?;
    let case = Case::new()
        .of(&it.id.name)
        .with("budget", &it.id.name)
        .with("n", it.field_text(ALLOWED))
        .cell("ALLOWED DISRUPTIONS", it.field(ALLOWED)?);
    Some(case)
}

/// Does a budget help against a power cut?
pub(crate) fn budget_and_power(input: &Input<'_>) -> Option<Case> {
    budget(input, false)
}

/// What does a budget that allows nothing do to a drain?
pub(crate) fn budget_and_drain(input: &Input<'_>) -> Option<Case> {
    budget(input, true)
}

/// What still works after etcd loses quorum?
pub(crate) fn no_majority(input: &Input<'_>) -> Option<Case> {
    let quorum = input.cluster.topology.quorum?;
    Some(members(Case::new().with("members", quorum.members), input.cluster))
}

/// How many members are a majority?
pub(crate) fn majority(input: &Input<'_>) -> Option<Case> {
    let quorum = input.cluster.topology.quorum.filter(|it| it.members > 2)?;
    let case = Case::new().with("members", quorum.members).with("needed", quorum.needed);
    let case = [1, quorum.needed + 1, quorum.members].into_iter().fold(case, |case, it| case.or(vec![plain("other", it)]));
    Some(members(case, input.cluster))
}
