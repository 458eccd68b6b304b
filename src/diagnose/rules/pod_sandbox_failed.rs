//! The network or the pause container of a pod cannot be set up.

use std::collections::BTreeMap;

use crate::base::span::Seen;
use crate::catalogue::{Circumstances, find};
use crate::diagnose::rule::prelude::*;
use crate::model::event::Event;
use crate::model::query::pods::{pod_line, pod_reason};
use crate::model::query::workload::workload_of;

pub(super) const DEPTH: Depth = Depth::Failure;

pub(super) const RULE: Rule = Rule {
    summary: text!("A pod's sandbox cannot be created.", "无法创建 Pod 的沙箱。"),
    needs: "kubectl describe pod …, kubectl get events",
    check,
    explains: crate::diagnose::families::causal_links::of_pods!["deploy-rollout-stuck" because crate::diagnose::families::causal_links::rollout],
    ..Rule::DEFAULT
};

fn check(cluster: &Cluster) -> Vec<Finding> {
    let mut by_place: BTreeMap<(&str, Option<&str>, String), Failed<'_>> = BTreeMap::new();
    let unlisted = unlisted(cluster);
    for pod in cluster.noteworthy_pods().filter(|pod| waits(pod)).chain(&unlisted) {
        if let Some(event) = pod.events.iter().filter(failed).min_by_key(|it| it.age_secs) {
            // A cause that the catalogue knows is a fault of the node, so all its pods share one finding.
            let cause = cause(event);
            let is_unexplained = cause.is_empty();
            let of = pod.node.as_ref().filter(|_| !is_unexplained).map_or_else(|| workload_of(pod), |it| it.value.clone());
            by_place.entry((cause, pod.id.namespace.as_deref().filter(|_| is_unexplained), of)).or_default().push((pod, event));
        }
    }
    by_place.iter().filter_map(|((cause, _, _), pods)| finding(!cause.is_empty(), pods)).collect()
}

/// Pods, each with the event of its failure.
type Failed<'a> = Vec<(&'a Pod, &'a Event)>;

/// Whether the pod has still not started: a sandbox that was created in the end is not a fault.
fn waits(pod: &Pod) -> bool {
    let state = pod_reason(pod);
    // Only its events are known.
    if state.is_empty() {
        let fresh = pod.events.iter().any(|it| failed(&it) && it.age_secs.is_some_and(|age| age < EVENT_SECS));
        return fresh && !pod.events.iter().any(|it| matches!(it.reason.as_str(), "Created" | "Started"));
    }
    matches!(state, "Pending" | "ContainerCreating" | "PodInitializing" | "Unknown") || state.contains('/')
}

/// A kubelet retries within seconds, so an older event of a pod that the text does not list is stale.
const EVENT_SECS: i64 = 600;

/// Pods known by their events alone that have not started since.
fn unlisted(cluster: &Cluster) -> Vec<Pod> {
    let mut found: BTreeMap<ObjectRef, Pod> = BTreeMap::new();
    for event in cluster.events.iter().filter(|it| failed(it) && it.age_secs.is_none_or(|age| age < EVENT_SECS)) {
        let Some(id) = event.object.as_ref().filter(|id| id.kind == Kind::Pod && !cluster.pods.contains_key(id)) else { continue };
        let over = |it: &Event| {
            matches!(it.reason.as_str(), "Created" | "Started" | "Killing" | "AddedInterface") && it.age_secs <= event.age_secs
        };
        if cluster.events_about(id).any(over) || cluster.scope.covering(&Kind::Pod, id.namespace.as_deref()).is_some() {
            continue;
        }
        let pod = found.entry(id.clone()).or_insert_with(|| Pod { sightings: vec![event.span], ..Pod::new(id.clone()) });
        // `kubelet, w-1`, as the wide list of events names the source.
        let node = event.source.as_deref().and_then(|it| it.strip_prefix("kubelet, "));
        pod.node = pod.node.take().or_else(|| Some(Seen::new(node?.to_owned(), event.span)));
        pod.events.push(event.clone());
    }
    found.into_values().collect()
}

fn failed(event: &&Event) -> bool {
    matches!(event.reason.as_str(), "FailedCreatePodSandBox" | "FailedPodSandBoxStatus")
}

/// The entry of the catalogue that explains the message; empty if none does.
fn cause(event: &Event) -> &'static str {
    let meaning = find(&event.message, Circumstances { reason: Some(&event.reason), ..Circumstances::default() });
    meaning.filter(|it| !it.entry.general).map_or("", |it| it.entry.id)
}

fn finding(is_explained: bool, pods: &[(&Pod, &Event)]) -> Option<Finding> {
    let ((first, event), rest) = pods.split_first()?;
    let mut evidence = Proof::new(event.span, phrase!("the kubelet's message", "kubelet 报告的原因"))
        .and(pod_line(first), phrase!("the pod still has not started", "此后一直没有启动"));
    for (pod, _) in rest.iter().take(3) {
        evidence = evidence.and(pod_line(pod), phrase!("also affected", "同上"));
    }
    let name = first.id.name.as_str();
    let is_unread = pods.iter().all(|(_, it)| it.reason == "FailedPodSandBoxStatus");
    let (why, fix) = if is_unread {
        (
            phrase!(
                "The container runtime did not return the status of the pod's sandbox, so the kubelet cannot start its containers.",
                "容器运行时没有返回 Pod 沙箱的状态，因此 kubelet 无法启动其容器。"
            ),
            phrase!(
                "Check that the container runtime on that node is responding, and read the kubelet's log.",
                "检查该节点上的容器运行时是否有响应，并查看 kubelet 的日志。"
            ),
        )
    } else {
        (
            phrase!(
                "The runtime failed to create the pod's sandbox (its network and pause container), which must exist before any \
                container can start.",
                "启动容器之前，运行时要先创建 Pod 的沙箱：网络和一个 pause 容器。失败的是这一步。"
            ),
            phrase!(
                "Read the kubelet's log on that node. The cause is usually the network plugin or the pause image.",
                "查看该节点上 kubelet 的日志。原因通常是网络插件或 pause 镜像。"
            ),
        )
    };
    let caption = if is_unread {
        phrase!("the runtime's error", "运行时的错误")
    } else {
        phrase!("why sandbox creation fails", "沙箱创建失败的原因")
    };
    Some(
        Finding::critical(if is_unread && rest.is_empty() {
            phrase!("{name} cannot start: its sandbox status cannot be read", "{name} 无法启动：无法读取沙箱状态", name = name)
        } else if is_unread {
            phrase!(
                "{name} and {more} more cannot start: their sandbox status cannot be read",
                "{name} 及另外 {more} 个 Pod 无法启动：无法读取沙箱状态",
                name = name,
                more = rest.len()
            )
        } else if rest.is_empty() {
            phrase!("{name} cannot start: its sandbox cannot be created", "{name} 无法启动：无法创建沙箱", name = name)
        } else {
            phrase!(
                "{name} and {more} more cannot start: their sandboxes cannot be created",
                "{name} 及另外 {more} 个 Pod 无法启动：无法创建沙箱",
                name = name,
                more = rest.len()
            )
        })
        .confidence(if !is_explained || first.status.is_none() { Confidence::Likely } else { Confidence::Certain })
        .about(&first.id)
        .also(rest.iter().map(|(pod, _)| pod.id.clone()).collect())
        .why(why)
        .fix(fix)
        .run(
            command!("journalctl -u kubelet -n 100 --no-pager | grep -i sandbox")
                .step_on(first.node.as_ref().map_or("NODE", |it| it.value.as_str()), caption),
        )
        .run(
            command!("kubectl describe pod{of} {name}", of = namespace_flag(&first.id), name)
                .step(phrase!("whether the error is still occurring", "是否仍在失败")),
        )
        .proof(evidence),
    )
}
