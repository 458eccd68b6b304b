//! Pods of several workloads fail on one node, and hardly any elsewhere: the node is the likely cause.

use std::collections::{BTreeMap, BTreeSet};

use porthole_model::component::Role;
use porthole_model::query::pods::{on_lost_node, pod_reason};
use porthole_model::query::workload::{replica_set, status_line, workload_name};

use crate::families::hanging::of_stateful_set;
use crate::families::log_findings::worst_line;
use crate::prelude::*;
use crate::read::standing::RECENT_SECS;
use crate::read::standing::calls::calls;
use crate::texts::rules_pods_fail_on_one_node as texts;

pub(super) const RULE: Rule = Rule {
    summary: texts::summary(),
    needs: "kubectl get pods -A -o wide",
    depth: Depth::State,
    is_symptom: true,
    site: &[Site::Node],
    check,
    ..Rule::DEFAULT
};

/// Minimum number of failing workloads that points to the node.
const MIN_WORKLOADS: usize = 3;
/// Pods that were created or became unready within this time count as simultaneous.
const TOGETHER_SECS: i64 = 120;

/// Whether the state of the pod's containers is unknown.
fn is_unknown(pod: &Pod) -> bool {
    pod.state() == PodState::Lost || pod_reason(pod) == "ContainerStatusUnknown"
}

/// Whether it fails, and the text does not say why.
fn fails(input: &Input<'_>, pod: &Pod) -> bool {
    let not_ready = pod.state().has_run() && pod.is_ready() == Some(false) && !pod.has_ended();
    let is_explained = input.events_of(pod).any(|it| it.kind == "Warning" && it.reason != "BackOff")
        || pod.containers.iter().any(|it| it.exit_code.is_some() || it.last_reason.is_some())
        || worst_line(input, &pod.id).is_some();
    let core = pod.component.as_ref().is_some_and(|it| it.role.is_core());
    (is_unknown(pod) || not_ready) && !is_explained && !core && !on_lost_node(input, pod)
}

/// The pods that cannot start or connect, while a replica on another node works. What they need is then not at fault.
fn cut_off<'a>(input: &'a Input<'_>) -> BTreeSet<&'a ObjectRef> {
    let unreached = input.messages.iter().filter(|message| message.is_open() && (message.is_failed_call() || calls(message, Site::Dns)));
    let callers = unreached.filter_map(|message| input.pods.get(message.statement.object.as_ref()?));
    let is_stuck = |pod: &&Pod| {
        let is_silent = input.events_of(pod).all(|event| event.kind != "Warning");
        pod_reason(pod) == "ContainerCreating" && is_silent && pod.age_secs.as_ref().is_some_and(|age| age.value > RECENT_SECS)
    };
    let mut working_nodes: BTreeMap<_, BTreeSet<&str>> = BTreeMap::new();
    let mut found = BTreeSet::new();
    for pod in
        callers.chain(input.noteworthy_pods().filter(is_stuck)).filter(|pod| pod.is_ready() == Some(false) && !on_lost_node(input, pod))
    {
        let (Some(node), Some(set)) = (&pod.node, replica_set(pod)) else { continue };
        let namespace = pod.id.namespace.as_deref();
        let working = working_nodes.entry((namespace, set)).or_insert_with(|| {
            let ready = input.pods_related(namespace, set).filter(|replica| replica.is_ready() == Some(true));
            ready.filter_map(|replica| Some(replica.node.as_ref()?.value.as_str())).collect()
        });
        if !working.is_empty() && !working.contains(node.value.as_str()) {
            found.insert(&pod.id);
        }
    }
    found
}

fn check(input: &Input<'_>) -> Vec<Candidate> {
    let cut_off = cut_off(input);
    let failing: Vec<&Pod> = input.noteworthy_pods().filter(|pod| fails(input, pod) || cut_off.contains(&pod.id)).collect();
    let mut by_node: BTreeMap<Option<&str>, Vec<&Pod>> = BTreeMap::new();
    // If the node is not shown, only a pod in an unknown state points to a node fault.
    for pod in failing.iter().filter(|pod| pod.node.is_some() || is_unknown(pod)) {
        by_node.entry(pod.node.as_ref().map(|it| it.value.as_str())).or_default().push(pod);
    }
    by_node.iter().filter_map(|(node, here)| finding(input, *node, here, failing.len() - here.len())).collect()
}

/// Whether all times are within [`TOGETHER_SECS`] of each other; `None` if there are fewer than two.
fn at_once(times: &[i64]) -> Option<bool> {
    let (first, last) = times.iter().min().zip(times.iter().max())?;
    (times.len() > 1).then_some(last - first <= TOGETHER_SECS)
}

fn finding(cluster: &Cluster, node: Option<&str>, here: &[&Pod], elsewhere: usize) -> Option<Candidate> {
    let (first, rest) = here.split_first()?;
    let workloads = here.iter().map(|pod| (pod.id.namespace.as_deref(), workload_name(pod))).collect::<BTreeSet<_>>().len();
    if workloads < MIN_WORKLOADS || elsewhere * 3 > here.len() {
        return None;
    }
    let lost = here.iter().any(|pod| is_unknown(pod));
    // Pods that were created together may be failing because of their rollout.
    let ages: Vec<i64> = here.iter().filter_map(|pod| pod.age_secs.as_ref()).map(|it| it.value).collect();
    let since: Vec<i64> = here.iter().filter_map(|pod| pod.conditions.get("Ready")?.value.since).map(|it| it.0).collect();
    if !lost && at_once(&ages) == Some(true) || at_once(&since) == Some(false) {
        return None;
    }
    if let Some(node) = node {
        // With a single node, every failing pod is on it.
        let only = cluster.nodes.len().max(cluster.on_node.len()) < 2;
        let agent = |pod: &Pod| pod.component.as_ref().is_some_and(|it| matches!(it.role, Role::Cni | Role::KubeProxy));
        let cause = cluster.pods_on(node).any(|pod| agent(pod) && pod.is_ready() == Some(false));
        let pressed =
            cluster.nodes.get(node).is_some_and(|it| it.conditions.iter().any(|(name, it)| name != "Ready" && it.value.status == "True"));
        let moves = |pod: &&Pod| replica_set(pod).is_some() || of_stateful_set(pod);
        let well = cluster.pods_on(node).filter(|pod| moves(pod) && pod.is_well() == Some(true)).count();
        if only || cause || pressed || well * 3 > here.len() {
            return None;
        }
    }
    let n = here.len();
    let evidence =
        rest.iter().fold(Proof::new(status_line(first), say!(note_unhealthy)), |proof, pod| proof.and(status_line(pod), Wording::Empty));
    let draft = match node {
        Some(node) => Candidate::warning(say!(title_pods_failing, n, node))
            .about(&ObjectRef::node(node))
            .also(here.iter().map(|pod| pod.id.clone()).collect())
            .run(command!("kubectl describe node {node}", node).suggest(say!(shows_node_conditions)))
            .run(command!("kubectl get pods -A -o wide --field-selector spec.nodeName={node}", node).suggest(say!(shows_node_network))),
        None => Candidate::warning(say!(title_pods_unknown, n))
            .about(&first.id)
            .also(rest.iter().map(|pod| pod.id.clone()).collect())
            .run(command!("kubectl get pods -A -o wide").suggest(say!(shows_pods_all)))
            .run(command!("kubectl get nodes").suggest(say!(shows_any_node))),
    };
    Some(draft.likely().why(say!(why, workloads)).fix(say!(fix)).proof(evidence))
}
