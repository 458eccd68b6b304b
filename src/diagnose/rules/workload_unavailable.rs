//! A Deployment, `StatefulSet` or `DaemonSet` lacks ready pods, and nothing else in the text explains it: its pods are not shown, or were
//! never created.

use std::collections::BTreeMap;

use crate::base::span::Span;
use crate::diagnose::families::name_list::name_list;
use crate::diagnose::families::refused_pods::refused;
use crate::diagnose::prelude::*;
use crate::diagnose::texts::rules_workload_unavailable as texts;
use crate::model::query::pods::pod_line;
use crate::model::query::workload::workload_name;
use crate::model::workload::Replicas;

pub(super) const RULE: Rule =
    Rule { summary: texts::summary(), needs: "kubectl get deploy,sts,ds -A", depth: Depth::Outcome, check, ..Rule::DEFAULT };

fn check(input: &Input<'_>) -> Vec<Candidate> {
    let mut by_namespace: BTreeMap<Option<&str>, Vec<Short<'_>>> = BTreeMap::new();
    for short in input.others.values().filter_map(|it| short(input, it)) {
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

/// Longer than the start of one pod takes, image included.
const STARTING_SECS: i64 = 600;

/// Whether a pod belongs to it, by its owner or its name.
fn owns(it: &Other, pod: &Pod) -> bool {
    let workload = workload_name(pod);
    let own = workload == it.id.name
        || it.id.kind == Kind::StatefulSet
            && workload.rsplit_once('-').is_some_and(|(name, at)| name == it.id.name && at.parse::<u32>().is_ok());
    own && pod.id.namespace == it.id.namespace
}

fn short<'a>(input: &'a Input<'_>, it: &'a Other) -> Option<Short<'a>> {
    if !matches!(it.id.kind, Kind::Deployment | Kind::StatefulSet | Kind::DaemonSet | Kind::ReplicationController) {
        return None;
    }
    let Replicas { wanted, ready, updated, created, span } = it.replicas().filter(|it| it.wanted > it.ready)?;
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
    let down = input.nodes.values().filter(|node| node.is_ready() == Some(false)).count() as u64;
    let of_node = if it.id.kind == Kind::DaemonSet { wanted - ready <= down } else { down > 0 };
    let stuck = it.condition("Progressing").is_some_and(|it| it.reason == "ProgressDeadlineExceeded")
        || input.answers().any(|message| message.text.contains(&format!("deployment \"{}\"", it.id.name)));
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
    let refused =
        refused(input, &[""]).iter().any(|refused| refused.workload.name == it.id.name && refused.workload.namespace == it.id.namespace);
    let has_event = input.events().any(|event| {
        event.kind == "Warning"
            && event.object.as_ref().is_some_and(|id| {
                id.kind == Kind::Pod && id.name.starts_with(&it.id.name) && !input.pods.contains_key(id) && owns(it, &Pod::new(id.clone()))
            })
    });
    if refused || has_event {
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
