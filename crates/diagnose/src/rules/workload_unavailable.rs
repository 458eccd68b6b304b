//! A Deployment, `StatefulSet` or `DaemonSet` lacks ready pods, and nothing else in the text explains it: its pods are not shown, or were
//! never created.

use std::cell::LazyCell;
use std::collections::{BTreeMap, BTreeSet};

use porthole_base::span::Span;
use porthole_model::identity::WorkloadId;
use porthole_model::query::pods::pod_line;
use porthole_model::workload::Replicas;

use crate::families::name_list::name_list;
use crate::families::refused_pods::refused;
use crate::prelude::*;
use crate::texts::rules_workload_unavailable as texts;

pub(super) const RULE: Rule =
    Rule { summary: texts::summary(), needs: "kubectl get deploy,sts,ds -A", depth: Depth::Outcome, check, ..Rule::DEFAULT };

fn check(input: &Input<'_>) -> Vec<Candidate> {
    let mut by_namespace: BTreeMap<Option<&str>, Vec<Short<'_>>> = BTreeMap::new();
    let known = LazyCell::new(|| KnownFaults::new(input));
    for short in input.others.values().filter_map(|it| short(input, it, lacking_replicas(it)?, &known)) {
        by_namespace.entry(short.it.id.namespace.as_deref()).or_default().push(short);
    }
    by_namespace.values().filter_map(|all| finding(all)).collect()
}

/// A workload that lacks pods.
struct Short<'a> {
    it: &'a Other,
    wanted: u64,
    ready: u64,
    /// Its pods are listed and ready, but fewer than it wants.
    uncreated: bool,
    /// One of its pods, if all that it wants are listed as ready and it still counts fewer.
    listed: Option<&'a Pod>,
    span: Span,
}

/// What else in the text can explain missing pods.
struct KnownFaults<'a> {
    nodes_down: u64,
    /// The names of the Deployments that an error of kubectl mentions.
    stuck: BTreeSet<&'a str>,
    /// The namespaces and names of the workloads whose pods were refused.
    refused: BTreeSet<(Option<String>, String)>,
    /// The pods that only a warning shows, by namespace and name.
    warned_pods: BTreeMap<(Option<&'a str>, &'a str), &'a ObjectRef>,
}

impl<'a> KnownFaults<'a> {
    fn new(input: &'a Input<'_>) -> Self {
        let nodes_down = input.nodes.values().filter(|node| node.is_ready() == Some(false)).count() as u64;
        let mut known = Self { nodes_down, stuck: BTreeSet::new(), refused: BTreeSet::new(), warned_pods: BTreeMap::new() };
        for rest in input.answers().flat_map(|message| message.text.split("deployment \"").skip(1)) {
            known.stuck.extend(rest.split_once('"').map(|(name, _)| name));
        }
        for refusal in refused(input, &[""]) {
            known.refused.insert((refusal.workload.namespace, refusal.workload.name));
        }
        for id in input.events().filter(|event| event.kind == "Warning").filter_map(|event| event.object.as_ref()) {
            if id.kind == Kind::Pod && !input.pods.contains_key(id) {
                known.warned_pods.insert((id.namespace.as_deref(), id.name.as_str()), id);
            }
        }
        known
    }

    /// Whether a warning is about the creation of a workload's pods, or about one of them that is not shown.
    fn has_warning(&self, workload: &'a Other) -> bool {
        let (namespace, name) = (workload.id.namespace.as_deref(), workload.id.name.as_str());
        let mut related =
            self.warned_pods.range((namespace, name)..).take_while(|((own, pod), _)| *own == namespace && pod.starts_with(name));
        self.refused.contains(&(workload.id.namespace.clone(), workload.id.name.clone()))
            || related.any(|(_, id)| owns(workload, &Pod::new(ObjectRef::clone(id))))
    }
}

/// Longer than the start of one pod takes, image included.
const STARTING_SECS: i64 = 600;

/// Whether a pod belongs to it, by its owner or its name.
fn owns(it: &Other, pod: &Pod) -> bool {
    pod.id.namespace == it.id.namespace && WorkloadId::of(&it.id).has_pod(pod)
}

/// The counts of a workload that has fewer ready pods than it wants.
fn lacking_replicas(it: &Other) -> Option<Replicas> {
    if !matches!(it.id.kind, Kind::Deployment | Kind::StatefulSet | Kind::DaemonSet | Kind::ReplicationController) {
        return None;
    }
    it.replicas().filter(|it| it.wanted > it.ready)
}

fn short<'a>(input: &'a Input<'_>, it: &'a Other, replicas: Replicas, known: &KnownFaults<'a>) -> Option<Short<'a>> {
    let Replicas { wanted, ready, updated, created, span } = replicas;
    // Its newest version was complete once, so it is not starting.
    let served = it.condition("Progressing").is_some_and(|it| it.reason == "NewReplicaSetAvailable");
    // Only a Deployment has conditions. Without its pods in the text, the one that says it is unavailable is the answer.
    let unavailable = input.pods.is_empty() && it.condition("Available").is_some_and(|it| it.status == "False");
    // A row without an age, or a description that ends before its conditions, shows no sign of a start.
    let only_counts = it.condition("Progressing").is_none() && it.at("summary.replicas").or(it.column("spec.replicas")).is_some();
    let may_be_starting = it.id.kind == Kind::Deployment && input.age_of(it).is_none() && !only_counts;
    let old = served || unavailable || !may_be_starting && input.has_had_time(it, STARTING_SECS);
    // A rollout replaces some of the pods at a time.
    let rolling = ready > 0 && updated.is_some_and(|it| it < created.unwrap_or(wanted).min(wanted));
    // Missing pods on a node that is down are a fault of the node.
    let of_node = if it.id.kind == Kind::DaemonSet { wanted - ready <= known.nodes_down } else { known.nodes_down > 0 };
    let stuck =
        it.condition("Progressing").is_some_and(|it| it.reason == "ProgressDeadlineExceeded") || known.stuck.contains(it.id.name.as_str());
    if !old || rolling || of_node || stuck {
        return None;
    }
    // A pod that is not ready has its own finding, or is starting. If one has just become ready, the counts are older than the list.
    let pods: Vec<&Pod> = input.pods_related(it.id.namespace.as_deref(), &it.id.name).filter(|pod| owns(it, pod)).collect();
    let enough = pods.len() as u64 >= wanted;
    let for_long = |pod: &&Pod| {
        let restarted =
            pod.restarts.as_ref().is_some_and(|it| it.value.count > 0 && it.value.last_ago_secs.is_none_or(|ago| ago < STARTING_SECS));
        !restarted && pod.age_secs.as_ref().is_some_and(|it| it.value >= STARTING_SECS)
    };
    if pods.iter().any(|pod| pod.is_ready() != Some(true)) || enough && !(ready == 0 && pods.iter().all(for_long)) {
        return None;
    }
    let listed = pods.first().copied().filter(|_| enough);
    if known.has_warning(it) {
        return None;
    }
    // Pod names truncate a long workload name, so the pods cannot be matched to it.
    if it.id.name.len() > 40 && input.pods_in(it.id.namespace.as_deref()).next().is_some() {
        return None;
    }
    let uncreated = it.id.namespace.is_some() && input.scope.covering(&Kind::Pod, it.id.namespace.as_deref()).is_some();
    Some(Short { it, wanted, ready, uncreated, listed, span })
}

fn finding(all: &[Short<'_>]) -> Option<Candidate> {
    let (first, rest) = all.split_first()?;
    let Short { it, wanted, ready, uncreated, listed, span } = first;
    let name = it.id.name.as_str();
    let mut evidence = Proof::new(*span, say!(note_ready, ready, wanted));
    for other in rest.iter().take(5) {
        evidence = evidence.and(other.span, Wording::Empty);
    }
    let of = namespace_flag(&it.id);
    let resource = it.id.kind.name();
    let lower = resource.to_ascii_lowercase();
    let describe = command!("kubectl describe {lower}{of} {name}", lower, of, name).suggest(say!(shows_conditions_events));
    let pods = command!("kubectl get pods{of} -o wide", of).suggest(say!(shows_pods_not));
    let (why, fix, next) = if let Some(pod) = listed {
        evidence = evidence.and(pod_line(pod), say!(note_pod_all));
        (
            say!(why_pod_ready),
            say!(fix_check_node),
            vec![
                command!("kubectl get nodes").suggest(say!(shows_node_ready)),
                command!("kubectl describe pod{of} {name}", of, name = pod.id.name).suggest(say!(shows_conditions_readiness)),
            ],
        )
    } else if *uncreated {
        (
            say!(why_text_lists),
            say!(fix_check_failedcreate),
            vec![command!("kubectl get events{of} --field-selector reason=FailedCreate", of).suggest(say!(shows_rejecting_pods)), describe],
        )
    } else {
        (say!(why_text_not), say!(why_list_pods), vec![pods, describe])
    };
    let none = all.iter().any(|it| it.ready == 0);
    let parts = name_list(all.iter().map(|it| it.it.id.name.as_str()));
    Some(
        Candidate::with_severity(
            if none { Severity::Critical } else { Severity::Warning },
            if rest.is_empty() {
                say!(title_pods_ready, resource, name, ready, wanted)
            } else {
                say!(title_workloads_too, n = all.len(), parts)
            },
        )
        .likely()
        .about(&it.id)
        .also(rest.iter().map(|it| it.it.id.clone()).collect())
        .why(why)
        .fix(fix)
        .steps(next)
        .proof(evidence),
    )
}
