//! A rollout is stuck: the Deployment exceeded its progress deadline.

use std::collections::BTreeSet;

use crate::diagnose::families::probes::{explain_probe_answer, failed_probe};
use crate::diagnose::families::termination::{join_sentences, shorten_message};
use crate::diagnose::rule::prelude::*;
use crate::model::query::pods::{on_lost_node, pod_line, pod_status};
use crate::model::query::services::is_zero;
use crate::model::query::workload::{Group, any_status, groups_by, replica_set, workload_of};

pub(super) const DEPTH: Depth = Depth::Outcome;

pub(super) const RULE: Rule = Rule {
    summary: text!("A Deployment exceeded its progress deadline.", "Deployment 超过了进度期限。"),
    needs: "kubectl describe deployment …; kubectl rollout status",
    check,
    explains: &[Link { effect: "readiness-failing", because: waited_for }, Link { effect: "running-not-ready", because: waited_for }],
    ..Rule::DEFAULT
};

/// Source: kubernetes.io, "Deployments": progressDeadlineSeconds is 600 by default.
fn check(cluster: &Cluster) -> Vec<Finding> {
    let of_objects = cluster.others.values().filter(|it| it.id.kind == Kind::Deployment && !is_zero(it)).filter_map(|it| {
        let stuck = it.condition("Progressing").filter(|condition| condition.reason == "ProgressDeadlineExceeded")?;
        Some(finding(cluster, &it.id, Some(it), Proof::new(stuck.span, phrase!("no progress within the deadline", "在期限内没有进展"))))
    });
    let mut res: Vec<Finding> = of_objects.collect();
    for output in &cluster.messages {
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
            let id = cluster.others.keys().find(|id| id.kind == Kind::Deployment && id.name == name && is_in_namespace(id)).cloned();
            let id = id.unwrap_or_else(|| ObjectRef {
                namespace: output.namespace.clone().or_else(|| namespace_of(cluster, name)),
                ..ObjectRef::cluster_scoped(Kind::Deployment, name)
            });
            res.push(finding(
                cluster,
                &id,
                cluster.others.get(&id),
                Proof::new(output.span, phrase!("the output of `kubectl rollout status`", "`kubectl rollout status` 的输出")),
            ));
        }
    }
    // A stuck rollout has a running pod that is not ready, so only namespaces with such a pod are searched.
    let slow = cluster.noteworthy_pods().filter(|pod| pod_status(pod) == "Running" && pod.is_ready() == Some(false));
    let namespaces: BTreeSet<_> = slow.map(|pod| pod.id.namespace.as_deref()).collect();
    let pods = namespaces.iter().flat_map(|it| cluster.pods_in(*it)).filter(|pod| replica_set(pod).is_some()).collect();
    for group in groups_by(pods, any_status) {
        let id = ObjectRef { kind: Kind::Deployment, namespace: group.first.id.namespace.clone(), name: workload_of(group.first) };
        let shown = cluster.others.get(&id);
        let whole = shown.and_then(Other::replicas).is_some_and(|it| it.ready >= it.wanted);
        if let Some(new) = stalled(cluster, &group).filter(|_| !whole && res.iter().all(|it| it.subject != id)) {
            let proof = Proof::new(
                pod_line(new),
                phrase!("in the new ReplicaSet, and not ready after more than 10 minutes", "属于新的 ReplicaSet：超过 10 分钟仍未就绪"),
            );
            res.push(Finding { confidence: Confidence::Likely, ..finding(cluster, &id, shown, proof) });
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
fn waited_for(_: &Cluster, cause: &Finding, effect: &Finding) -> Option<Phrase> {
    let its = effect.also.contains(&cause.subject) || cause.also.contains(&effect.subject);
    its.then(|| phrase!("the rollout is waiting for these new pods", "发布等待的正是这些新 Pod"))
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

fn finding(cluster: &Cluster, id: &ObjectRef, shown: Option<&Other>, mut evidence: Proof) -> Finding {
    let name = id.name.as_str();
    let waiting: Vec<&Pod> = cluster
        .pods_related(id.namespace.as_deref(), name)
        .filter(|pod| pod.is_ready() == Some(false) && workload_of(pod) == name)
        .collect();
    for pod in waiting.iter().take(3) {
        evidence = evidence.and(pod_line(pod), phrase!("a pod that is not ready", "未就绪的 Pod"));
    }
    let check = waiting.iter().find_map(|pod| failed_probe(pod, "Readiness"));
    if let Some(event) = check {
        evidence = evidence.and(event.span, phrase!("its readiness probe", "它的就绪探针"));
    }
    let counts = shown.and_then(Other::replicas).map(|it| (it.wanted, it.ready, it.span));
    if let Some((_, _, span)) = counts {
        evidence = evidence.and(span, phrase!("desired and available replicas", "期望与可用的副本数"));
    }
    let refused = shown.and_then(|it| it.condition("ReplicaFailure")).filter(|it| it.status == "True");
    let serving = match counts {
        Some((wanted, available, _)) if available > 0 => phrase!(
            "Available replicas, including old ones: {available} of {wanted}. The Deployment is still serving, but the new \
            version is not fully rolled out.",
            "可用副本（含旧版本）：{available}/{wanted}。Deployment 仍在提供服务，但新版本尚未完全上线。",
            available = available,
            wanted = wanted,
        ),
        Some((wanted, _, _)) => phrase!("No replicas are available ({wanted} desired).", "它的 {wanted} 个副本都不可用。", wanted = wanted),
        None => phrase!("Any pods of the old version are still serving.", "旧版本的 Pod（如果有）仍在提供服务。"),
    };
    let mechanism = match &refused {
        Some(it) => {
            evidence = evidence.and(it.span, phrase!("its pods are being rejected", "它的 Pod 创建被拒绝"));
            phrase!(
                "The Deployment's pods cannot be created: {reason} {message}",
                "它的 Pod 无法创建：{reason} {message}",
                reason = it.reason,
                message = shorten_message(it.message)
            )
        }
        None => phrase!(
            "The new pods did not become ready within the progress deadline (10 minutes by default). Kubernetes does not roll \
            back automatically.",
            "它的新 Pod 没有在期限内（默认 10 分钟）就绪。Kubernetes 不会自动回滚。"
        ),
    };
    let of = namespace_flag(id);
    let selector = shown
        .and_then(|it| it.fields.get("Selector").map(|field| field.value.as_str()))
        .filter(|it| !it.contains(' '))
        .map_or_else(Command::default, |labels| command!(" -l {labels}", labels));
    Finding::with_severity(
        if counts.is_some_and(|(_, available, _)| available == 0) { Severity::Critical } else { Severity::Warning },
        phrase!(
            "The rollout of {name} is stuck: its new pods are not becoming ready",
            "{name} 的发布停滞：新 Pod 一直没有就绪",
            name = name
        ),
    )
    .about(id)
    .also(waiting.iter().map(|pod| pod.id.clone()).collect())
    .why(match check.map(|it| explain_probe_answer(&it.message)) {
        Some(check) => join_sentences(&join_sentences(&mechanism, &serving), &check),
        None => join_sentences(&mechanism, &serving),
    })
    .fix(phrase!(
        "Find out why the new pods are not ready. To roll back in the meantime, run `kubectl rollout undo deployment{of} {name}`.",
        "先查明新 Pod 为何未就绪；在此之前可以用 `kubectl rollout undo deployment{of} {name}` 恢复旧版本。",
        of = of,
        name = name
    ))
    .run(command!("kubectl get pods{of}{selector} -o wide", of, selector).step(phrase!("the pods that are not ready", "未就绪的 Pod")))
    .run(
        command!("kubectl rollout history deployment{of} {name}", of, name)
            .step(phrase!("the revisions you can roll back to", "可以回滚到的版本")),
    )
    .proof(evidence)
}
