//! A container was killed because it ran out of memory.

use crate::diagnose::families::termination::{RECENT_SECS, failing, out_of_memory, share_object};
use crate::diagnose::read::recency::ended_ago;
use crate::diagnose::rule::prelude::*;
use crate::model::object_ref::CONTAINER_NAME;
use crate::model::query::pods::pod_reason;
use crate::model::query::workload::{Group, any_status, groups_by};

pub(super) const DEPTH: Depth = Depth::Cause;

pub(super) const RULE: Rule = Rule {
    summary: text!("A container ran out of memory (OOMKilled).", "容器因内存不足被终止（OOMKilled）。"),
    needs: "kubectl describe pod …",
    check,
    explains: crate::diagnose::families::causal_links::of_pods!["crashloop" because SAME, "liveness-failing" because SAME, "readiness-failing" because SAME, "restarts-recent" because SAME, "deploy-rollout-stuck" because SAME],
    ..Rule::DEFAULT
};

/// Whether it was killed recently enough to matter: a pod that has worked for a while since is left out.
fn affected(cluster: &Cluster, pod: &Pod) -> bool {
    let killed = pod_reason(pod) == "OOMKilled" || pod.containers.iter().any(out_of_memory);
    let ended = matches!(pod_reason(pod), "Completed" | "Succeeded" | "Terminating");
    killed && !ended && !cluster.is_replaced(pod) && (failing(pod) || ended_ago(cluster, pod).is_none_or(|ago| ago <= RECENT_SECS))
}

fn check(cluster: &Cluster) -> Vec<Finding> {
    let pods = cluster.noteworthy_pods().filter(|pod| affected(cluster, pod)).collect();
    groups_by(pods, any_status).iter().map(|group| finding(cluster, group)).collect()
}

const SAME: Because =
    |_, cause, effect| share_object(cause, effect).then(|| phrase!("its container is being OOM-killed", "内核因内存不足终止了它"));

fn finding(cluster: &Cluster, group: &Group<'_>) -> Finding {
    let pod = group.first;
    let name = pod.id.name.as_str();
    let mut evidence = group.proof(phrase!("the pod and its restart count", "该 Pod 及其重启次数"));
    let (mut limit, mut oom_line) = (None, None);
    for container in group.pods().flat_map(|pod| &pod.containers).filter(|it| out_of_memory(it)).take(6) {
        let killed = [&container.last_reason, &container.reason].into_iter().flatten().find(|it| it.value == "OOMKilled");
        if let Some(killed) = killed {
            oom_line = oom_line.or(Some(killed.span));
            let note = if container.name == CONTAINER_NAME {
                phrase!("the container was OOMKilled", "容器被 OOMKilled")
            } else {
                phrase!("container {name} was OOMKilled", "容器 {name} 被 OOMKilled", name = container.name)
            };
            evidence = evidence.and(killed.span, note);
        }
        if let Some(set) = container.fields.get("resources.limits.memory") {
            evidence = evidence.and(set.span, phrase!("the memory limit", "它的上限"));
            limit = limit.or(Some((container.name.as_str(), set.value.as_str())));
        }
    }
    if let Some(oom_line) = oom_line {
        evidence = evidence.led_by(oom_line);
    }
    let broken = group.pods().any(|pod| failing(pod) && pod.is_ready() != Some(true) || pod.is_ready() == Some(false));
    // If the text has only this pod, the user is asking about it.
    let known = cluster.pods.len() == 1 || group.pods().any(|pod| ended_ago(cluster, pod).is_some());
    let severity = match (broken, known) {
        (true, _) => Severity::Critical,
        (false, true) => Severity::Warning,
        (false, false) => Severity::Info,
    };
    // Source: containerd pkg/oom/v2/v2.go; Linux, Documentation/admin-guide/cgroup-v2.rst: `oom_kill` counts every OOM killer.
    let why = match limit {
        Some((container, limit)) if container == CONTAINER_NAME => phrase!(
            "The container has a memory limit of {limit}. When it exceeds the limit, the kernel kills one of its \
            processes (exit code 137). If the node itself ran out of memory, there will also be SystemOOM events.",
            "容器的内存上限是 {limit}，超出时内核会终止其中的进程（退出码 137）。如果是节点自身内存耗尽，\
            还会有 SystemOOM 事件。",
            limit = limit,
        ),
        Some((container, limit)) => phrase!(
            "Container {container} has a memory limit of {limit}. When it exceeds the limit, the kernel kills one of its \
            processes (exit code 137). If the node itself ran out of memory, there will also be SystemOOM events.",
            "容器 {container} 的内存上限是 {limit}，超出时内核会终止其中的进程（退出码 137）。如果是节点自身内\
            存耗尽，还会有 SystemOOM 事件。",
            container = container,
            limit = limit,
        ),
        None => phrase!(
            "The kernel killed the container (usually exit code 137) because it reached its memory limit or the node ran out \
            of memory.",
            "内核终止了它（退出码多为 137）：容器达到了内存上限，或节点内存已耗尽。",
        ),
    };
    let of = namespace_flag(&pod.id);
    Finding::with_severity(
        severity,
        group.title(
            phrase!("{name} ran out of memory (OOMKilled)", "{name} 因内存不足被终止（OOMKilled）", name = name),
            |n, workload| {
                phrase!(
                    "{n} pods of {workload} ran out of memory (OOMKilled)",
                    "{workload} 的 {n} 个 Pod 因内存不足被终止（OOMKilled）",
                    n = n,
                    workload = workload
                )
            },
        ),
    )
    .about(&pod.id)
    .also(group.also())
    .why(why)
    .fix(phrase!(
        "Measure the container's memory usage. If it grows without bound, look for a leak. If it levels off above the limit, \
        raise `resources.limits.memory`. Keep the JVM or Node.js heap size, or Go's GOMEMLIMIT, below the limit.",
        "测量容器的内存用量：如果无限增长，排查内存泄漏；稳定在上限之上，则调高 `resources.limits.memory`。JVM、Node.js 的堆和 Go 的 \
         GOMEMLIMIT 要低于该上限。",
    ))
    .run(command!("kubectl top pod{of} {name} --containers", of, name).step(phrase!("current memory usage", "当前用量")))
    .run(command!("kubectl describe pod{of} {name}", of, name).step(phrase!("limits, last state, exit code", "上限、上次状态与退出码")))
    .proof(evidence)
}
