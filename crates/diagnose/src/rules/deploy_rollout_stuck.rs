//! A rollout is stuck: the Deployment exceeded its progress deadline.

use std::collections::BTreeSet;

use porthole_model::identity::WorkloadId;
use porthole_model::query::pods::{on_lost_node, pod_line, pod_status};
use porthole_model::query::services::is_zero;
use porthole_model::query::workload::{Group, any_status, groups_by, replica_set, workload_of};

use crate::families::probes::{explain_probe_answer, failed_probe};
use crate::families::termination::shorten_message;
use crate::prelude::*;
use crate::texts::rules_deploy_rollout_stuck as texts;

pub(super) const RULE: Rule = Rule {
    summary: texts::summary(),
    needs: "kubectl describe deployment …; kubectl rollout status",
    depth: Depth::Outcome,
    check,
    explains: &[Consequence::new("readiness-failing", waited_for), Consequence::new("running-not-ready", waited_for)],
    ..Rule::DEFAULT
};

/// Source: kubernetes.io, "Deployments": progressDeadlineSeconds is 600 by default.
fn check(input: &Input<'_>) -> Vec<Candidate> {
    let of_objects = input.others.values().filter(|it| it.id.kind == Kind::Deployment && !is_zero(it)).filter_map(|it| {
        let stuck = it.condition("Progressing").filter(|condition| condition.reason == "ProgressDeadlineExceeded")?;
        Some(finding(input, &it.id, Some(it), Proof::new(stuck.span, say!(note_no_progress))))
    });
    let mut res: Vec<Candidate> = of_objects.collect();
    for output in input.answers() {
        let Some(name) = output
            .text
            .split_once("deployment \"")
            .and_then(|(_, rest)| rest.split_once("\" exceeded its progress deadline"))
            .map(|(name, _)| name)
        else {
            continue;
        };
        if res.iter().all(|it| it.subject.name != name) {
            let is_in_namespace = |id: &ObjectRef| output.namespace.is_none() || id.namespace.is_none() || id.namespace == output.namespace;
            let id = input.others.keys().find(|id| id.kind == Kind::Deployment && id.name == name && is_in_namespace(id)).cloned();
            let id = id.unwrap_or_else(|| ObjectRef {
                namespace: output.namespace.clone().or_else(|| namespace_of(input, name)),
                ..ObjectRef::cluster_scoped(Kind::Deployment, name)
            });
            res.push(finding(input, &id, input.others.get(&id), Proof::new(output.span, say!(note_output_kubectl))));
        }
    }
    // A stuck rollout has a running pod that is not ready, so only namespaces with such a pod are searched.
    let slow = input.noteworthy_pods().filter(|pod| pod_status(pod) == "Running" && pod.is_ready() == Some(false));
    let namespaces: BTreeSet<_> = slow.map(|pod| pod.id.namespace.as_deref()).collect();
    let pods = namespaces.iter().flat_map(|it| input.pods_in(*it)).filter(|pod| replica_set(pod).is_some()).collect();
    for group in groups_by(pods, any_status) {
        let id = ObjectRef { kind: Kind::Deployment, namespace: group.first.id.namespace.clone(), name: workload_of(group.first) };
        let shown = input.others.get(&id);
        let whole = shown.and_then(Other::replicas).is_some_and(|it| it.ready >= it.wanted);
        if let Some(new) = stalled(input, &group).filter(|_| !whole && res.iter().all(|it| it.subject != id)) {
            let proof = Proof::new(pod_line(new), say!(note_new_replicaset));
            res.push(Candidate { confidence: Confidence::Likely, ..finding(input, &id, shown, proof) });
        }
    }
    res
}

/// The namespace of a Deployment that only a message names, if all its pods are in one.
fn namespace_of(cluster: &Cluster, name: &str) -> Option<String> {
    let mut pods = cluster.pods.values().filter(|pod| replica_set(pod).is_some() && workload_of(pod) == name);
    let namespace = pods.next()?.id.namespace.clone();
    pods.all(|pod| pod.id.namespace == namespace).then_some(namespace)?
}

/// The finding is about the new pods of that rollout.
fn waited_for(_: &Input<'_>, cause: &Candidate, effect: &Candidate) -> Option<Wording> {
    let its = effect.also.contains(&cause.subject) || cause.also.contains(&effect.subject);
    its.then(|| say!(rollout_waiting_new))
}

/// The Deployment's default progress deadline, in seconds.
const DEADLINE_SECS: i64 = 600;

/// A pod of the newest ReplicaSet, if none of its pods is ready after the deadline while older ones are.
fn stalled<'a>(cluster: &Cluster, group: &'a Group<'_>) -> Option<&'a Pod> {
    let age = |pod: &Pod| pod.age_secs.as_ref().map(|it| it.value);
    let newest = group.pods().filter(|pod| age(pod).is_some()).min_by_key(|pod| age(pod))?;
    let (new, old): (Vec<&Pod>, Vec<&Pod>) = group.pods().partition(|pod| replica_set(pod) == replica_set(newest));
    let since = new.iter().filter_map(|pod| age(pod)).max()?;
    // Pods that crash, wait for an image or a node have rules of their own.
    let waits = new.iter().all(|pod| pod.is_ready() == Some(false) && pod_status(pod) == "Running" && !on_lost_node(cluster, pod));
    let serves = |pod: &&&Pod| pod.is_ready() == Some(true) && pod_status(pod) == "Running" && age(pod).is_some_and(|it| it > since);
    (waits && since >= DEADLINE_SECS && old.iter().any(|pod| serves(&pod))).then_some(newest)
}

fn finding(input: &Input<'_>, id: &ObjectRef, shown: Option<&Other>, mut evidence: Proof<Wording>) -> Candidate {
    let name = id.name.as_str();
    let waiting: Vec<&Pod> = WorkloadId::of(id).replicas(input).filter(|pod| pod.is_ready() == Some(false)).collect();
    for pod in waiting.iter().take(3) {
        evidence = evidence.and(pod_line(pod), say!(note_pod_not));
    }
    let check = waiting.iter().find_map(|pod| failed_probe(input, pod, "Readiness"));
    if let Some(event) = check {
        evidence = evidence.and(event.span, say!(note_readiness_probe));
    }
    let counts = shown.and_then(Other::replicas).map(|it| (it.wanted, it.ready, it.span));
    if let Some((_, _, span)) = counts {
        evidence = evidence.and(span, say!(note_desired_available));
    }
    let refused = shown.and_then(|it| it.condition("ReplicaFailure")).filter(|it| it.status == "True");
    let serving = match counts {
        Some((wanted, available, _)) if available > 0 => say!(why_available_replicas, available, wanted),
        Some((wanted, _, _)) => say!(why_no_replicas, wanted),
        None => say!(why_any_pods),
    };
    let mechanism = match &refused {
        Some(it) => {
            evidence = evidence.and(it.span, say!(note_pods_being));
            say!(deployment_pods_cannot, reason = it.reason, message = shorten_message(it.message))
        }
        None => say!(why_new_pods),
    };
    let of = namespace_flag(id);
    let selector = shown
        .and_then(|it| it.label("spec.selector").map(|field| field.value.as_str()))
        .filter(|it| !it.contains(' '))
        .map_or_else(Command::default, |labels| command!(" -l {labels}", labels));
    Candidate::with_severity(
        if counts.is_some_and(|(_, available, _)| available == 0) { Severity::Critical } else { Severity::Warning },
        say!(title, name),
    )
    .about(id)
    .also(waiting.iter().map(|pod| pod.id.clone()).collect())
    .why(match check.map(|it| explain_probe_answer(&it.message)) {
        Some(check) => mechanism.then(&serving).then(&check),
        None => mechanism.then(&serving),
    })
    .fix(say!(fix))
    .run(command!("kubectl get pods{of}{selector} -o wide", of, selector).suggest(say!(shows_pods_not)))
    .run(command!("kubectl rollout history deployment{of} {name}", of, name).suggest(say!(shows_revisions_you)))
    .proof(evidence)
}
