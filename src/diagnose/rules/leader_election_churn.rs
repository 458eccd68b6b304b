//! Controller manager and scheduler restart every day: they exit whenever they lose their lease.

use crate::diagnose::families::log_findings;
use crate::diagnose::rule::prelude::*;
use crate::model::component::Role;
use crate::model::log_fact::LogFact;
use crate::model::query::pods::{member_of, pod_line, pods_of};

pub(super) const DEPTH: Depth = Depth::State;

pub(super) const RULE: Rule = Rule {
    summary: text!("The controller manager and scheduler keep restarting.", "控制器管理器和调度器反复重启。"),
    needs: "kubectl get pods -n kube-system",
    check,
    explains: &[Link { effect: "kcm-crashloop", because: lost_it }, Link { effect: "scheduler-crashloop", because: lost_it }],
    ..Rule::DEFAULT
};

/// Fewer restarts than this say nothing about the daily rate.
const MIN_RESTARTS: u64 = 100;
/// The minimum if the last restart was within the past hour.
const MIN_RECENT_RESTARTS: u64 = 10;
const HOUR_SECS: i64 = 3600;
/// More restarts a day than this are not explained by upgrades and reboots.
const DAILY: f64 = 1.0;
const DAY_SECS: f64 = 86_400.0;

/// Restarts per day since the pod was created, if there are enough to judge.
fn daily(pod: &Pod) -> Option<f64> {
    let count = pod.restarts.as_ref()?.value.count;
    let recent = pod.restarts.as_ref()?.value.last_ago_secs.is_some_and(|ago| ago <= HOUR_SECS);
    let fewest = if recent { MIN_RECENT_RESTARTS } else { MIN_RESTARTS };
    let age = pod.age_secs.as_ref()?.value;
    #[expect(clippy::cast_precision_loss, reason = "counts and ages are far below 2^52")]
    let rate = count as f64 / (age as f64 / DAY_SECS);
    (count >= fewest && age > 0).then_some(rate)
}

fn check(cluster: &Cluster) -> Vec<Finding> {
    let elected = || pods_of(cluster, Role::ControllerManager).chain(pods_of(cluster, Role::Scheduler));
    // A pod that crash-loops now restarts for a reason of its own.
    let often =
        |pod: &&Pod| daily(pod).is_some_and(|rate| rate >= DAILY) && !pod.status.as_ref().is_some_and(|it| it.value.contains("BackOff"));
    let mut churning: Vec<&Pod> = elected().filter(often).collect();
    churning.sort_by_key(|pod| std::cmp::Reverse(pod.restarts.as_ref().map(|it| it.value.count)));
    let lost = lost(cluster);
    // kube-proxy has no lease. If it restarts as often, the cause is the node or its runtime.
    if lost.is_empty() && pods_of(cluster, Role::KubeProxy).any(|pod| often(&pod)) {
        return Vec::new();
    }
    let [first, .., last] = churning.as_slice() else { return from_logs_only(cluster, &lost) };
    let calmer: Vec<&Pod> = elected().filter(|pod| !churning.iter().any(|it| it.id == pod.id) && pod.restarts.is_some()).collect();
    let operators: Vec<&Pod> = pods_of(cluster, Role::CniController).filter(often).collect();
    let mut evidence = Proof::new(pod_line(first), phrase!("the highest restart count", "重启次数最多"));
    for pod in churning.iter().skip(1) {
        evidence = evidence.and(pod_line(pod), phrase!("a similar restart count", "重启同样频繁"));
    }
    for pod in &calmer {
        evidence = evidence.and(pod_line(pod), phrase!("far fewer restarts", "少得多"));
    }
    for fact in &lost {
        evidence = evidence.and(fact.last_span, log_findings::log_note(fact));
    }
    for pod in &operators {
        evidence = evidence.and(pod_line(pod), phrase!("also uses leader election", "同样通过 API 选举领导者"));
    }
    let (most, least) = (count(first), count(last));
    let days = first.age_secs.as_ref().map_or(0, |it| it.value / 86_400);
    vec![
        Finding::warning(if least == most {
            phrase!(
                "Pods that use leader election keep restarting: {most} times each in {days} ‹day|days›",
                "参与领导者选举的 Pod 反复重启：{days} 天内各 {most} 次",
                most = most,
                days = days
            )
        } else {
            phrase!(
                "Pods that use leader election keep restarting: {least} to {most} times in {days} ‹day|days›",
                "参与领导者选举的 Pod 反复重启：{days} 天内 {least} 至 {most} 次",
                least = least,
                most = most,
                days = days
            )
        })
        .confidence(if lost.is_empty() { Confidence::Possible } else { Confidence::Certain })
        .also(churning.iter().chain(&operators).map(|pod| pod.id.clone()).collect())
        .why(if lost.is_empty() { why(cluster, &churning, &calmer) } else { why_lease_lost() })
        .fix(phrase!(
            "Measure etcd disk latency and API server response times on the etcd nodes. etcd needs a dedicated disk with \
            fast fsync.",
            "在运行 etcd 的节点上测量磁盘延迟与 API 服务器的响应时间。etcd 需要独占且 fsync 延迟低的磁盘。",
        ))
        .run(
            command!("kubectl logs{of} {name} --previous --tail=20", of = namespace_flag(&first.id), name = first.id.name)
                .step(phrase!("look for \"leaderelection lost\" in the last line", "查看最后一行是否有 \"leaderelection lost\"")),
        )
        .run(
            command!("kubectl get lease -n kube-system kube-controller-manager kube-scheduler -o yaml")
                .step(phrase!("how often the leader changed (leaseTransitions)", "领导者变更的次数（leaseTransitions）")),
        )
        .proof(evidence),
    ]
}

/// The pod's log says that it lost the lease; or it has no log here, but uses the same API server.
fn lost_it(cluster: &Cluster, cause: &Finding, effect: &Finding) -> Option<Phrase> {
    let has_logged = log_findings::is_about(cause, &effect.subject);
    let silent = !lost(cluster).is_empty() && log_findings::worst_line(cluster, &effect.subject).is_none();
    match (has_logged, silent) {
        (true, _) => Some(phrase!("its log shows this as the reason it exited", "它的日志说明正是因此退出")),
        (false, true) => Some(phrase!("it renews its lease through the same API server", "它通过同一个 API 服务器续租")),
        _ => None,
    }
}

/// Lost leases in the logs of both components.
fn lost(cluster: &Cluster) -> Vec<&LogFact> {
    let mut facts = log_findings::current_facts(cluster, "leader-election-lost");
    facts.retain(|it| log_findings::is_from_program(it, "kube-controller-manager") || log_findings::is_from_program(it, "kube-scheduler"));
    facts
}

/// The finding if only logs show it.
fn from_logs_only(cluster: &Cluster, lost: &[&LogFact]) -> Vec<Finding> {
    log_findings::finding(
        cluster,
        lost,
        Finding::warning(phrase!(
            "Leader election lost: {who} could not renew the lease and exited",
            "领导者租约丢失：{who} 未能续租而退出",
            who = log_findings::log_names(lost)
        ))
        .why(why_lease_lost())
        .fix(phrase!(
            "Check etcd and API server latency at that time. An isolated exit during an upgrade or reboot needs no action.",
            "查看当时 etcd 与 API 服务器的延迟。升级或重启期间偶发的一次退出无须处理。",
        ))
        .run(
            command!("kubectl get lease -n kube-system kube-controller-manager kube-scheduler -o yaml")
                .step(phrase!("how often the leader changed (leaseTransitions)", "领导者变更的次数（leaseTransitions）")),
        ),
    )
}

/// Source: kube-controller-manager and kube-scheduler, `--leader-elect-renew-deadline` 10 s.
fn why_lease_lost() -> Phrase {
    phrase!(
        "A leader that cannot renew its lease in time (10 seconds by default) exits to avoid having two leaders. \
        Renewals go through the API server to etcd, so one of those was slow or unreachable.",
        "领导者若不能及时续租（默认 10 秒）就会退出，以免同时出现两个领导者。续租经 API 服务器写入 etcd，\
        说明其中之一响应缓慢或无法访问。",
    )
}

fn count(pod: &Pod) -> u64 {
    pod.restarts.as_ref().map_or(0, |it| it.value.count)
}

fn why(cluster: &Cluster, churning: &[&Pod], calmer: &[&Pod]) -> Phrase {
    let has_etcd = |pod: &&Pod| {
        let member = member_of(cluster, Role::ControllerManager, &pod.id).or_else(|| member_of(cluster, Role::Scheduler, &pod.id));
        member.is_some_and(|it| it.etcd.pod().is_some())
    };
    let follows_etcd = !calmer.is_empty() && churning.iter().all(has_etcd) && !calmer.iter().any(has_etcd);
    if follows_etcd {
        phrase!(
            "These pods exit when they cannot renew their lease in time, usually because etcd or the API server is slow. \
            Most restarts are on nodes that run etcd. Restart counts are cumulative, so check the log to see whether this \
            is still happening.",
            "它们在无法按时续租时退出，通常是因为 etcd 或 API 服务器响应慢。多数重启发生在运行 etcd 的节点上。重启次数是整个生命周期的累\
             计；是否仍在发生，要看日志。",
        )
    } else {
        phrase!(
            "These pods exit when they cannot renew their lease in time, usually because etcd or the API server is slow. \
            Restart counts are cumulative, so check the log to see whether this is still happening.",
            "它们在无法按时续租时退出，通常是因为 etcd 或 API 服务器响应慢。重启次数是整个生命周期的累计；是否仍在发生，要看日志。",
        )
    }
}
