//! Pods are ready now, but keep restarting.

use std::collections::BTreeSet;

use crate::diagnose::families::termination::{RECENT_SECS, exit_code_meaning, out_of_memory};
use crate::diagnose::read::recency::ended_ago;
use crate::diagnose::rule::prelude::*;
use crate::model::pod::Container;
use crate::model::query::pods::pod_status;
use crate::model::query::workload::{Group, any_status, groups_by, workload_of};

pub(super) const DEPTH: Depth = Depth::State;

pub(super) const RULE: Rule = Rule {
    summary: text!("Pods keep restarting, most recently within the last hour.", "Pod 反复重启，最近一次在一小时内。"),
    needs: "kubectl get pods",
    check,
    ..Rule::DEFAULT
};

/// Fewer restarts may have had a single transient cause.
const MIN_RESTARTS: u64 = 5;
const DAY_SECS: i64 = 86_400;
/// Restarts this close to each other count as simultaneous.
const MOMENT_SECS: i64 = 90;
/// After a reboot some come up later than others.
const AFTER_SECS: i64 = 600;
/// When this many workloads restart together, the cause is outside them.
const MIN_WORKLOADS: usize = 3;

fn node_of(pod: &Pod) -> Option<&str> {
    pod.node.as_ref().map(|it| it.value.as_str())
}

/// The age in days of a pod that restarted at least hourly on average. Tables of old releases do not show the last restart.
fn always(pod: &Pod) -> Option<i64> {
    let age = pod.age_secs.as_ref()?.value;
    let restarts = pod.restarts.as_ref().filter(|it| it.value.last_ago_secs.is_none())?.value.count;
    let own = pod.component.as_ref().is_some_and(|it| it.role.is_control_plane());
    let often = age >= DAY_SECS && i64::try_from(restarts).is_ok_and(|it| it >= age / RECENT_SECS);
    (often && !own && pod_status(pod) == "Running" && pod.containers.is_empty()).then_some(age / DAY_SECS)
}

/// Seconds since the last restart by the object alone, if the pod had restarted hourly on average until then.
fn of_object(cluster: &Cluster, pod: &Pod) -> Option<i64> {
    let last = pod.containers.iter().filter_map(|it| it.last_finished.as_ref()).map(|it| it.value.0).max()?;
    let life = last - pod.created.as_ref()?.value.0;
    let often = i64::try_from(pod.restarts.as_ref()?.value.count).is_ok_and(|it| it > life / RECENT_SECS);
    often.then_some((cluster.now.as_ref()?.value.0 - last).max(0))
}

fn restarts(cluster: &Cluster, pod: &Pod) -> Option<(u64, i64)> {
    let count = pod.restarts.as_ref()?.value.count;
    let own = pod.component.as_ref().is_some_and(|it| it.role.is_core());
    let ago = ended_ago(cluster, pod).or_else(|| of_object(cluster, pod))?;
    (count > 0 && !own && pod_status(pod) == "Running" && pod.is_ready() == Some(true)).then_some((count, ago))
}

fn check(cluster: &Cluster) -> Vec<Finding> {
    let recent = |pod: &Pod| restarts(cluster, pod).filter(|(_, ago)| *ago <= RECENT_SECS);
    let restarted: Vec<(i64, &Pod)> = cluster.noteworthy_pods().filter_map(|pod| Some((recent(pod)?.1, pod))).collect();
    // A pod that restarts with others or shortly after them, on the same node if that is known, was stopped from outside.
    let alone = |ago: i64, node: Option<&str>| {
        let near = |at: i64| (-MOMENT_SECS..=AFTER_SECS).contains(&(at - ago));
        let there = |pod: &Pod| node_of(pod).zip(node).is_none_or(|(a, b)| a == b);
        restarted.iter().filter(|(at, pod)| near(*at) && there(pod)).map(|(_, pod)| workload_of(pod)).collect::<BTreeSet<_>>().len()
            < MIN_WORKLOADS
    };
    let often = |pod: &&Pod| recent(pod).is_some_and(|(count, ago)| count >= MIN_RESTARTS && alone(ago, node_of(pod)));
    let by_rate = groups_by(cluster.noteworthy_pods().filter(|pod| always(pod).is_some()).collect(), any_status);
    let mut found: Vec<Finding> = groups_by(cluster.noteworthy_pods().filter(often).collect(), any_status)
        .iter()
        .filter_map(|group| finding(cluster, group))
        .collect();
    found.extend(by_rate.iter().filter_map(|group| {
        let (pod, days) = (group.first, always(group.first)?);
        let name = pod.id.name.as_str();
        let count = group.pods().filter_map(|pod| pod.restarts.as_ref()).map(|it| it.value.count).max()?;
        let title = group.title(
            phrase!(
                "{name} keeps restarting: {count} ‹time|times› in {days} ‹day|days›",
                "{name} 反复重启：{days} 天内 {count} 次",
                name = name,
                count = count,
                days = days
            ),
            |n, workload| {
                phrase!(
                    "{n} pods of {workload} keep restarting: up to {count} ‹time|times› in {days} ‹day|days›",
                    "{workload} 的 {n} 个 Pod 反复重启：{days} 天内最多 {count} 次",
                    n = n,
                    workload = workload,
                    count = count,
                    days = days
                )
            },
        );
        Some(restart_finding(group, title))
    }));
    if found.is_empty() {
        found.extend(asked_about(cluster));
    }
    found
}

/// If the only pod in the text is running again after an error exit, the user is asking about that exit, even if its time is unknown.
fn asked_about(cluster: &Cluster) -> Option<Finding> {
    let pod = cluster.pods.values().next().filter(|it| cluster.pods.len() == 1 && ended_ago(cluster, it).is_none())?;
    let own = pod.component.as_ref().is_some_and(|it| it.role.is_core());
    let runs = |it: &&Container| {
        it.state.as_ref().is_some_and(|state| state.value == "Running") && it.ready.as_ref().is_none_or(|ready| ready.value)
    };
    let container = pod.containers.iter().filter(runs).find(|it| !it.init && !own && !out_of_memory(it) && it.last_reason.is_some())?;
    let code = container.exit_code.as_ref().filter(|it| it.value != 0)?;
    let (meaning, name) = (exit_code_meaning(code.value), pod.id.name.as_str());
    let of = namespace_flag(&pod.id);
    let title = phrase!(
        "The container is running again after exiting with code {code}",
        "容器已重新运行，上一次以退出码 {code} 退出",
        code = code.value
    );
    let evidence = Proof::new(code.span, phrase!("the last exit code", "上次运行的结束方式"));
    Some(
        Finding::warning(title)
            .likely()
            .about(&pod.id)
            .why(meaning.why.phrase())
            .fix(meaning.fix.phrase())
            .run(command!("kubectl describe pod{of} {name}", of, name).step(phrase!("its probes and events", "它的探针与事件")))
            .run(
                command!("kubectl logs{of} {name} --previous --tail=50", of, name)
                    .step(phrase!("the log before the last exit", "上次退出前的日志")),
            )
            .proof(evidence),
    )
}

/// Whether another restart is to be expected: the last one was just now, or is not overdue by the pod's own rate.
fn goes_on(cluster: &Cluster, pod: &Pod) -> bool {
    let Some((count, ago)) = restarts(cluster, pod) else { return false };
    let interval = pod.age_secs.as_ref().zip(i64::try_from(count).ok()).map(|(age, count)| (age.value - ago) / count);
    ago <= AFTER_SECS || interval.is_none_or(|interval| interval <= DAY_SECS / 4 && ago <= interval * 2)
}

fn finding(cluster: &Cluster, group: &Group<'_>) -> Option<Finding> {
    let name = group.first.id.name.as_str();
    let (count, ago) = group.pods().filter_map(|pod| restarts(cluster, pod)).max_by_key(|(count, ago)| (*count, -ago))?;
    let minutes = ago / 60;
    if !group.pods().any(|pod| goes_on(cluster, pod)) {
        let title = phrase!(
            "{name} has restarted {count} times, but has now been up for {minutes} ‹minute|minutes›",
            "{name} 重启过 {count} 次，此后已持续运行 {minutes} 分钟",
            name = name,
            count = count,
            minutes = minutes
        );
        return Some(Finding { severity: Severity::Info, ..restart_finding(group, title) });
    }
    let title = group.title(
        phrase!(
            "{name} is ready but keeps restarting: {count} times, most recently {minutes} ‹minute|minutes› ago",
            "{name} 在运行，但反复重启：已 {count} 次，最近一次在 {minutes} 分钟前",
            name = name,
            count = count,
            minutes = minutes
        ),
        |n, workload| {
            phrase!(
                "{n} pods of {workload} are ready but keep restarting: up to {count} times, most recently {minutes} ‹minute|minutes› \
                ago",
                "{workload} 的 {n} 个 Pod 在运行，但反复重启：最多 {count} 次，最近一次在 {minutes} 分钟前",
                n = n,
                workload = workload,
                count = count,
                minutes = minutes
            )
        },
    );
    Some(restart_finding(group, title))
}

fn restart_finding(group: &Group<'_>, title: Phrase) -> Finding {
    let pod = group.first;
    let name = pod.id.name.as_str();
    let of = namespace_flag(&pod.id);
    Finding::warning(title)
        .likely()
        .about(&pod.id)
        .also(group.also())
        .why(phrase!(
            "Each restart drops in-flight requests. The pod list does not show the cause. Common causes are hitting the memory limit \
            under load (OOMKilled) and an overly strict liveness probe.",
            "每次重启都会中断正在处理的请求。列表看不出原因：常见的是负载下触及内存上限（OOMKilled），或存活探针过于\
            严格。",
        ))
        .fix(phrase!(
            "Check the container's Last State. OOMKilled points to the memory limit, exit code 143 or 137 with `Killing` events to a \
            probe, and anything else to the application.",
            "查看容器的 Last State：OOMKilled 指向内存上限；退出码 143 或 137 且有 `Killing` 事件指向探针；其余指向程序自身。"
        ))
        .run(
            command!("kubectl describe pod{of} {name}", of, name)
                .step(phrase!("Last State: reason and exit code", "Last State：原因与退出码")),
        )
        .run(
            command!("kubectl logs{of} {name} --previous --tail=50", of, name)
                .step(phrase!("the log before the last exit", "上次退出前的日志")),
        )
        .proof(group.proof(phrase!("restart count and last restart", "重启的次数与时间")))
}
