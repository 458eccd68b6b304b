//! Questions about what happens when something fails.
//!
//! Sources: kubernetes.io, "Nodes", "Taints and Tolerations", "Disruptions" and "Force Delete StatefulSet Pods"; pkg/controller/nodelifecycle.

use crate::base::i18n::Phrase;
use crate::base::kind::Kind;
use crate::model::cluster::Other;
use crate::model::component::Placement;
use crate::model::node::Node;
use crate::model::pod::Pod;
use crate::model::query::pods::pod_line;
use crate::model::query::workload::replica_set;
use crate::teach::lesson::case::{Case, Look, plain};
use crate::teach::lesson::questions::store::members;

/// The worker nodes. The control plane survives their loss, so their pods are evicted and replaced as usual.
pub fn workers<'a>(look: &Look<'a>) -> Vec<&'a Node> {
    let all = || look.cluster.nodes.values();
    let ready = all().filter(|it| it.status.as_ref().is_some_and(|it| it.value == "Ready")).count();
    // With fewer nodes, there may be none left to take the pods.
    if ready < 3 || ready < look.cluster.nodes.len() {
        return Vec::new();
    }
    all().filter(|it| it.roles_seen.is_some() && !it.is_control_plane()).collect()
}

/// Whether the pod tolerates an unreachable node for the default five minutes, as far as the text shows.
fn usual(pod: &Pod) -> bool {
    let told = |it: &str| it.contains("node.kubernetes.io/unreachable");
    let all = (0..16).filter_map(|at| pod.fields.get(format!("tolerations.{at}").as_str()));
    all.filter(|it| told(&it.value)).all(|it| it.value.ends_with("for 300s"))
}

fn replaceable(pod: &Pod) -> bool {
    replica_set(pod).is_some() && !pod.is_over() && usual(pod)
}

fn per_node(pod: &Pod) -> bool {
    match &pod.owner {
        Some(owner) => owner.value.kind == Kind::DaemonSet,
        None => pod.component.as_ref().is_some_and(|it| it.placement == Placement::PerNode) && replica_set(pod).is_none(),
    }
}

/// Whether the pod belongs to a StatefulSet.
pub fn numbered(look: &Look<'_>, pod: &Pod) -> bool {
    let set = pod.id.name.rsplit_once('-').map(|(set, _)| set);
    let listed =
        || look.cluster.others_of(&Kind::StatefulSet).any(|it| Some(it.id.name.as_str()) == set && it.id.namespace == pod.id.namespace);
    pod.owner.as_ref().map_or_else(listed, |it| it.value.kind == Kind::StatefulSet)
}

/// A worker, one of its pods that matches `wanted`, and up to three of its pods that a controller would replace.
fn fates<'a>(look: &Look<'a>, wanted: &dyn Fn(&Pod) -> bool) -> Option<(&'a Node, &'a Pod, Vec<&'a Pod>)> {
    let of = |node: &'a Node| {
        let pod = look.cluster.pods_on(&node.id.name).find(|pod| !pod.is_over() && wanted(pod))?;
        let others: Vec<&Pod> = look.cluster.pods_on(&node.id.name).filter(|it| replaceable(it)).take(3).collect();
        Some((node, pod, others))
    };
    look.pick(workers(look).into_iter().filter_map(of).filter(|(.., others)| !others.is_empty()).collect())
}

fn told(node: &Node, pod: &Pod, others: &[&Pod]) -> Case {
    let case = Case::new().of(&node.id.name).with("node", &node.id.name).with("pod", &pod.id.name);
    let case = case.show(pod_line(pod), Phrase::untranslated(&pod.id.name));
    others.iter().fold(case, |case, it| case.or(vec![plain("other", &it.id.name)]).show(pod_line(it), Phrase::untranslated(&it.id.name)))
}

/// A node loses power. When is a pod of a Deployment replaced?
pub fn power_cut(look: &Look<'_>) -> Option<Case> {
    let (node, pod, _) = fates(look, &replaceable)?;
    Some(told(node, pod, &[]))
}

/// Which pod is not replaced without manual intervention?
pub fn waits_for_a_person(look: &Look<'_>) -> Option<Case> {
    let (node, pod, others) = fates(look, &|pod| numbered(look, pod))?;
    Some(told(node, pod, &others))
}

/// Which pod is never evicted?
pub fn stays(look: &Look<'_>) -> Option<Case> {
    let (node, pod, others) = fates(look, &per_node)?;
    Some(told(node, pod, &others))
}

/// A node only loses its network. Do its containers stop?
pub fn cut_off(look: &Look<'_>) -> Option<Case> {
    // The question makes sense only for a running pod.
    let (node, pod, _) = fates(look, &|pod| replaceable(pod) && pod.is_ready() == Some(true))?;
    Some(told(node, pod, &[]))
}

/// What does `Running` mean for a pod on an unreachable node?
pub fn old_news(look: &Look<'_>) -> Option<Case> {
    let silent =
        |node: &&Node| node.conditions.get("Ready").is_some_and(|it| it.value.status == "Unknown") && node.is_ready() == Some(false);
    let running = |node: &Node| {
        let pods = look.cluster.pods_on(&node.id.name);
        pods.filter(|it| it.status.as_ref().is_some_and(|it| it.value == "Running")).map(|pod| (node.id.name.clone(), pod)).next()
    };
    let (name, pod) = look.pick(look.cluster.nodes.values().filter(silent).filter_map(running).collect())?;
    let ready = look.cluster.nodes.get(&name)?.conditions.get("Ready")?.span;
    let case = Case::new().of(&pod.id.name).with("node", &name).with("pod", &pod.id.name).cell("STATUS", pod.status.as_ref()?);
    Some(case.show(ready, Phrase::untranslated("Ready Unknown")))
}

/// Why are no pods evicted when every node is lost?
pub fn all_lost(look: &Look<'_>) -> Option<Case> {
    let nodes = &look.cluster.nodes;
    let whole = look.cluster.scope.covers_all(&Kind::Node) && nodes.len() > 1;
    (whole && nodes.values().all(|it| it.is_ready() == Some(false))).then_some(())?;
    let cells = nodes.values().filter_map(|it| it.status.as_ref()).take(5);
    Some(cells.fold(Case::new().with("n", nodes.len()), |case, it| case.cell("STATUS", it)))
}

/// A disruption budget with its number of allowed disruptions.
fn budget(look: &Look<'_>, none: bool) -> Option<Case> {
    const ALLOWED: &[&str] = &["ALLOWED DISRUPTIONS", "Status.Allowed disruptions", "status.disruptionsAllowed"];
    let all: Vec<_> = look.cluster.others_of(&Kind::PodDisruptionBudget).filter(|it| it.field_number(ALLOWED).is_some()).collect();
    // One that selects no pod protects none.
    let held = |it: &Other| it.field_number(ALLOWED) == Some(0) && it.field_number(&["Status.Total", "status.expectedPods"]) != Some(0);
    let it = look.pick(all.iter().filter(|it| !none || held(it)).collect())?;
    let case = Case::new()
        .of(&it.id.name)
        .with("budget", &it.id.name)
        .with("n", it.field_text(ALLOWED))
        .cell("ALLOWED DISRUPTIONS", it.field(ALLOWED)?);
    Some(case)
}

/// Does a budget help against a power cut?
pub fn budget_and_power(look: &Look<'_>) -> Option<Case> {
    budget(look, false)
}

/// What does a budget that allows nothing do to a drain?
pub fn budget_and_drain(look: &Look<'_>) -> Option<Case> {
    budget(look, true)
}

/// What still works after etcd loses quorum?
pub fn no_majority(look: &Look<'_>) -> Option<Case> {
    let quorum = look.cluster.topology.quorum?;
    Some(members(Case::new().with("members", quorum.members), look.cluster))
}

/// How many members are a majority?
pub fn majority(look: &Look<'_>) -> Option<Case> {
    let quorum = look.cluster.topology.quorum.filter(|it| it.members > 2)?;
    let case = Case::new().with("members", quorum.members).with("needed", quorum.needed);
    let case = [1, quorum.needed + 1, quorum.members].into_iter().fold(case, |case, it| case.or(vec![plain("other", it)]));
    Some(members(case, look.cluster))
}
