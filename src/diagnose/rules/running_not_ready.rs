//! A pod runs but is not ready long after its start, and nothing in the text explains it.

use crate::diagnose::families::dns::all_down;
use crate::diagnose::families::probes::failed_probe;
use crate::diagnose::families::termination::share_object;
use crate::diagnose::rule::prelude::*;
use crate::model::query::pods::{is_row_without_age, pod_status};
use crate::model::query::workload::{Group, groups};

pub(super) const DEPTH: Depth = Depth::State;

pub(super) const RULE: Rule = Rule {
    summary: text!("A pod has been running for a long time, but is not ready.", "Pod 在运行，却长时间没有就绪。"),
    needs: "kubectl get pods",
    check,
    explains: &[
        Link { effect: "log-refused-joined", because: crate::diagnose::families::service_links::link_called_service },
        Link {
            effect: "svc-no-endpoints",
            because: |_, cause, effect| {
                share_object(cause, effect).then(|| phrase!("a Service sends traffic only to ready pods", "Service 只把流量发给就绪的 Pod"))
            },
        },
    ],
    ..Rule::DEFAULT
};

/// A pod that is not ready this long after its last start is no longer starting.
const STARTING_SECS: i64 = 300;

/// Fewer restarts may all have happened at the beginning.
const OFTEN: u64 = 5;
/// A pod that restarts at this rate does not get ready in between.
const SOON_SECS: i64 = 600;

/// The restart count of a pod that is most likely still restarting. Without "(31d ago)" the time of the last restart is unknown, but a rate
/// of one per hour is enough.
fn restarts_again(pod: &Pod) -> Option<u64> {
    let (again, age) = (&pod.restarts.as_ref()?.value, pod.age_secs.as_ref()?.value);
    let count = i64::try_from(again.count).ok()?;
    let hourly = again.last_ago_secs.is_none() && again.count >= OFTEN && count > age / 3600;
    let hurried = again.last_ago_secs.is_none_or(|it| it < STARTING_SECS) && count > 1 && age / count <= SOON_SECS;
    (hourly || hurried).then_some(again.count)
}

fn affected(pod: &Pod) -> bool {
    let known = pod.component.as_ref().is_some_and(|it| it.role.is_core());
    let since = |secs: i64| secs >= STARTING_SECS;
    let old = pod.age_secs.as_ref().is_some_and(|it| since(it.value));
    let settled = old && pod.restarts.as_ref().is_some_and(|it| it.value.count == 0 || it.value.last_ago_secs.is_some_and(since));
    let is_explained = failed_probe(pod, "Readiness").is_some() || pod.events.iter().any(|it| it.kind == "Warning");
    let lasts = settled || is_row_without_age(pod) || restarts_again(pod).is_some();
    !known && pod_status(pod) == "Running" && pod.is_ready() == Some(false) && lasts && !is_explained
}

fn check(cluster: &Cluster) -> Vec<Finding> {
    // The control plane sets the pods of a node that does not report to not ready.
    let silent =
        |pod: &Pod| pod.node.as_ref().and_then(|it| cluster.nodes.get(&it.value)).is_some_and(|node| node.is_ready() == Some(false));
    // Another rule covers DNS that is down as a whole.
    let dns = all_down(cluster);
    let is_explained = |pod: &Pod| silent(pod) || dns.iter().any(|it| it.id == pod.id);
    groups(cluster, affected).iter().filter(|group| !group.pods().all(is_explained)).map(finding).collect()
}

fn finding(group: &Group<'_>) -> Finding {
    let name = group.first.id.name.as_str();
    let of = namespace_flag(&group.first.id);
    if let Some(count) = group.pods().filter_map(restarts_again).max() {
        return restarting(group, count);
    }
    let (why, seen) = if group.first.age_secs.is_some() {
        (
            phrase!(
                "The pod has had enough time to start, so either its readiness probe is failing or one of its containers has exited. It \
                receives no Service traffic until it is ready.",
                "它早已启动，本应就绪：可能是就绪探针失败，或者多个容器中有一个已退出。就绪之前，它不会从 Service 收到流量。",
            ),
            phrase!("still not ready long after starting", "未就绪，而上次启动已过去很久"),
        )
    } else {
        (
            phrase!(
                "The text does not show the pod's age. Unless it has just started, either its readiness probe is failing or one of its \
                containers has exited. It receives no Service traffic until it is ready.",
                "文本没有显示该 Pod 已运行多久。除非它刚刚启动，否则是就绪探针失败，或者有容器已退出。就绪之前，它不会从 Service 收到流量。",
            ),
            phrase!("running, but not ready", "在运行，但未就绪"),
        )
    };
    Finding::warning(group.title(phrase!("{name} is running but not ready", "{name} 在运行但未就绪", name = name), |n, workload| {
        phrase!("{n} pods of {workload} are running but not ready", "{workload} 的 {n} 个 Pod 在运行但未就绪", n = n, workload = workload)
    }))
    .likely()
    .about(&group.first.id)
    .also(group.also())
    .why(why)
    .fix(phrase!(
        "Find the failing check in the events and logs, then fix what it depends on.",
        "从事件和日志找出失败的检查，再修复它所依赖的部分。"
    ))
    .run(
        command!("kubectl describe pod{of} {name}", of, name)
            .step(phrase!("which container is not ready, and why its probe fails", "哪个容器未就绪，探针为何失败")),
    )
    .run(
        command!("kubectl logs{of} {name} --all-containers --tail=50", of, name)
            .step(phrase!("what the application is waiting for", "程序在等待什么")),
    )
    .proof(group.proof(seen))
}

fn restarting(group: &Group<'_>, count: u64) -> Finding {
    let name = group.first.id.name.as_str();
    let of = namespace_flag(&group.first.id);
    Finding::warning(group.title(
        phrase!(
            "{name} keeps restarting before it becomes ready: {count} times so far",
            "{name} 在就绪之前反复重启：已 {count} 次",
            name = name,
            count = count
        ),
        |n, workload| {
            phrase!(
                "{n} pods of {workload} keep restarting before they become ready: up to {count} times so far",
                "{workload} 的 {n} 个 Pod 在就绪之前反复重启：最多已 {count} 次",
                n = n,
                workload = workload,
                count = count
            )
        },
    ))
    .likely()
    .about(&group.first.id)
    .also(group.also())
    .why(phrase!(
        "Either the container exits on its own, or its liveness probe kills it before startup completes. The pod list does not show \
        which.",
        "要么它自行退出，要么它没有及时启动而被存活探针终止。列表看不出是哪一种。",
    ))
    .fix(phrase!(
        "Check the exit code. 137 or 143 with `Killing` events points to the probe: add a startup probe to allow more time. \
        Otherwise, look for the reason in the previous container's log.",
        "退出码为 137 或 143 且有 `Killing` 事件，说明是探针：添加启动探针，给它更多时间。否则在上次运行的日志中查找原因。"
    ))
    .run(command!("kubectl describe pod{of} {name}", of, name).step(phrase!("Last State and events", "Last State 与事件")))
    .run(
        command!("kubectl logs{of} {name} --previous --tail=50", of, name)
            .step(phrase!("the log before the last exit", "上次退出前的日志")),
    )
    .proof(group.proof(phrase!("not ready, with restarts", "未就绪，及其重启次数")))
}
