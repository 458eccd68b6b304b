//! A pod waits for an init container that does not finish.

use crate::base::span::Seen;
use crate::diagnose::families::init_wait::{awaited_service, init_progress, running_init_container};
use crate::diagnose::families::termination::share_object;
use crate::diagnose::rule::prelude::*;
use crate::model::pod::Container;
use crate::model::query::workload::{Group, any_status, groups_by};

pub(super) const DEPTH: Depth = Depth::State;

pub(super) const RULE: Rule = Rule {
    summary: text!("A pod is stuck waiting for an init container.", "Pod 长时间等待 Init 容器。"),
    needs: "kubectl get pods",
    check,
    explains: crate::diagnose::families::causal_links::of_pods!["deploy-rollout-stuck" because |_, cause, effect| share_object(cause, effect).then(|| phrase!(
        "its new pods are stuck in an init container",
        "它的新 Pod 停在 Init 容器"))],
    ..Rule::DEFAULT
};

/// Downloads and migrations take minutes; after that it is more likely waiting.
const LONG_SECS: i64 = 300;

fn waits(pod: &&Pod) -> bool {
    init_progress(pod).is_some()
        && pod.age_secs.as_ref().is_some_and(|it| it.value >= LONG_SECS)
        && running_init_container(pod).is_none_or(|it| it.state.as_ref().is_none_or(|state| state.value == "Running"))
}

fn check(cluster: &Cluster) -> Vec<Finding> {
    groups_by(cluster.noteworthy_pods().filter(waits).collect(), any_status).iter().filter_map(|group| finding(cluster, group)).collect()
}

/// The Service that the command waits for, if a complete list of Services lacks it.
fn absent_service<'a>(cluster: &Cluster, pod: &Pod, container: &'a Container) -> Option<(&'a str, &'a Seen<String>)> {
    let namespace = pod.id.namespace.as_deref()?;
    cluster.scope.covering(&Kind::Service, Some(namespace))?;
    let known = |name: &str| {
        cluster.others.keys().any(|id| id.kind == Kind::Service && id.name == name && id.namespace.as_deref() == Some(namespace))
    };
    awaited_service(container).filter(|(host, _)| !known(host))
}

fn finding(cluster: &Cluster, group: &Group<'_>) -> Option<Finding> {
    let pod = group.first;
    let name = pod.id.name.as_str();
    let of = namespace_flag(&pod.id);
    let (done, all) = init_progress(pod)?;
    let minutes = pod.age_secs.as_ref()?.value / 60;
    let mut evidence = group.proof_of_status(phrase!(
        "init containers finished: {done} of {all}",
        "{all} 个 Init 容器完成了 {done} 个",
        done = done,
        all = all
    ));
    let at = running_init_container(pod);
    if let Some(line) = at.and_then(|it| it.command.last()) {
        evidence = evidence.and(line.span, phrase!("the init container's command", "它执行的命令"));
    }
    let missing = at.and_then(|it| absent_service(cluster, pod, it));
    let why = match missing {
        Some((service, line)) => {
            evidence = evidence.and(line.span, phrase!("waiting for {service}", "它在等待 {service}", service = service));
            phrase!(
                "The init container's command waits for Service {service}, which does not exist in this namespace.",
                "它的命令在等待 Service {service}，而该命名空间中没有这个 Service。",
                service = service
            )
        }
        // Source: kubernetes.io/docs/concepts/workloads/pods/sidecar-containers
        None => phrase!(
            "Init containers run in order, and the main containers start only after the last one finishes (sidecars with \
            `restartPolicy: Always` only need to have started). This one is still running, which usually means it is waiting \
            for a database, a Service or a migration lock.",
            "Init 容器依次运行，全部完成后主容器才会启动（`restartPolicy: Always` 的边车容器只需启动即可）。这一个仍在运行：通常在等待数\
             据库、Service 或迁移锁。"
        ),
    };
    let which = at.map_or_else(|| command!(" --all-containers --ignore-errors"), |it| command!(" -c {name}", name = it.name));
    Some(
        Finding::with_severity(
            if missing.is_some() { Severity::Critical } else { Severity::Warning },
            group.title(
                phrase!(
                    "{name} has been waiting {minutes} ‹minute|minutes› for its init containers ({done} of {all} done)",
                    "{name} 已等待 Init 容器 {minutes} 分钟（完成 {done}/{all}）",
                    name = name,
                    minutes = minutes,
                    done = done,
                    all = all
                ),
                |n, workload| {
                    phrase!(
                        "{n} pods of {workload} are waiting for their init containers ({done} of {all} done)",
                        "{workload} 的 {n} 个 Pod 在等待 Init 容器（完成 {done}/{all}）",
                        n = n,
                        workload = workload,
                        done = done,
                        all = all
                    )
                },
            ),
        )
        .confidence(if missing.is_some() { Confidence::Likely } else { Confidence::Certain })
        .about(&pod.id)
        .also(group.also())
        .why(why)
        .fix(phrase!(
            "Read the init container's log, then restore the dependency it is waiting for.",
            "查看该 Init 容器的日志，再恢复它所等待的依赖。"
        ))
        .run(
            command!("kubectl logs{of} {name}{which} --tail=20", of, name, which)
                .step(phrase!("what the init container is waiting for", "它在等待什么")),
        )
        .run(
            command!("kubectl describe pod{of} {name}", of, name)
                .step(phrase!("the init containers and their commands", "Init 容器及其命令")),
        )
        .proof(evidence),
    )
}
