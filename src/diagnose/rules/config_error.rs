//! A container cannot be created from its configuration: a ConfigMap, Secret or key is missing.

use crate::base::span::Seen;
use crate::catalogue::container_start::{Setback, setback};
use crate::diagnose::families::termination::{share_object, shorten_message};
use crate::diagnose::read::recency::newest_event;
use crate::diagnose::rule::prelude::*;
use crate::model::event::Event;
use crate::model::query::pods::pod_reason;
use crate::model::query::workload::{Group, groups};

pub(super) const DEPTH: Depth = Depth::Failure;

pub(super) const RULE: Rule = Rule {
    summary: text!("A container cannot be created from its configuration.", "无法按配置创建容器。"),
    needs: "kubectl get pods",
    check: |cluster| groups(cluster, waiting).iter().map(finding).collect(),
    explains: crate::diagnose::families::causal_links::of_pods!["deploy-rollout-stuck" because |_, cause, effect| share_object(cause, effect).then(|| phrase!("its new pods cannot start", "它的新 Pod 无法启动"))],
    ..Rule::DEFAULT
};

fn waiting(pod: &Pod) -> bool {
    matches!(pod_reason(pod), "CreateContainerConfigError" | "CreateContainerError")
}

/// The kubelet's current error: the message of the waiting container, else the newest event. Older ones may be fixed by now.
fn current_error(pod: &Pod) -> Option<Seen<String>> {
    let mut waits = pod.containers.iter().filter(|it| it.reason.as_ref().is_some_and(|reason| reason.value.starts_with("CreateContainer")));
    let message = waits.find_map(|it| it.message.clone());
    let event = newest_event(pod.events.iter().filter(|it| error_of(it).is_some()));
    message.or_else(|| event.and_then(|it| Some(Seen::new(error_of(it)?.to_owned(), it.span))))
}

/// The error in an event, unless it only repeats the container's state.
fn error_of(event: &Event) -> Option<&str> {
    let Some(Setback::Error(error)) = setback(&event.message) else { return None };
    (event.reason == "Failed" && !matches!(error, "CreateContainerConfigError" | "CreateContainerError")).then_some(error)
}

fn finding(group: &Group<'_>) -> Finding {
    let pod = group.first;
    let name = pod.id.name.as_str();
    let state = pod_reason(pod);
    let mut evidence = group.proof_of_status(phrase!("STATUS is {state}", "STATUS 为 {state}", state = state));
    let error = group.pods().find_map(current_error);
    if let Some(error) = &error {
        evidence = evidence.and(error.span, phrase!("the kubelet's error", "kubelet 报告的原因"));
    }
    let tells = if state == "CreateContainerError" {
        phrase!("the runtime's error", "容器运行时报告的原因")
    } else {
        phrase!("the name of the missing object or key", "缺失对象的名称")
    };
    let (why, fix) = match &error {
        Some(error) => (
            phrase!("The container cannot be created: `{said}`.", "无法创建容器：`{said}`。", said = shorten_message(&error.value)),
            phrase!("Fix the error in the message. The kubelet retries automatically.", "修复消息中的错误；kubelet 会自行重试。"),
        ),
        // Source: kubelet, `startContainer`: what is missing in the configuration is a CreateContainerConfigError.
        None if state == "CreateContainerError" => (
            phrase!(
                "The container runtime cannot create the container. Usually an old container still holds its name, or its \
                command or a mounted path does not exist.",
                "容器运行时无法创建容器。通常是旧容器仍占用该名称，或者启动命令、挂载路径不存在。"
            ),
            phrase!("Fix the error in the event. The kubelet retries automatically.", "修复事件中的错误；kubelet 会自行重试。"),
        ),
        None => (
            phrase!(
                "The container cannot be created from the pod spec, usually because a referenced ConfigMap, Secret or key does \
                not exist.",
                "无法按 Pod 的配置创建容器：通常是引用的 ConfigMap、Secret 或其中的键不存在。"
            ),
            phrase!(
                "Create the object or key named in the event, or correct the reference in the workload.",
                "创建事件中提到的对象或键，或修正工作负载中的引用。"
            ),
        ),
    };
    Finding::critical(group.title(
        Phrase { en: format!("{name} cannot start: {state}"), zh: format!("{name} 无法启动：{state}") },
        |n, workload| Phrase {
            en: format!("{n} pods of {workload} cannot be started: {state}"),
            zh: format!("{workload} 的 {n} 个 Pod 无法启动：{state}"),
        },
    ))
    .about(&pod.id)
    .also(group.also())
    .why(why)
    .fix(fix)
    .run(command!("kubectl describe pod{of} {name}", of = namespace_flag(&pod.id), name).step(tells))
    .proof(evidence)
}
