//! The lease of the scheduler or the controller manager is no longer renewed.

use crate::base::span::Span;
use crate::base::time::Stamp;
use crate::diagnose::rule::prelude::*;

pub(super) const DEPTH: Depth = Depth::Cause;

pub(super) const RULE: Rule = Rule {
    summary: text!(
        "The scheduler or controller manager has no leader: its lease has expired.",
        "调度器或控制器管理器没有领导者：租约已过期。"
    ),
    needs: "kubectl get lease -n kube-system -o yaml",
    check,
    explains: &[
        Link { effect: "scheduler-down-symptoms", because: WAITS },
        Link { effect: "sched-no-event", because: crate::diagnose::families::causal_links::nobody_schedules },
        Link { effect: "workload-unavailable", because: crate::diagnose::families::causal_links::nobody_controls },
        Link { effect: "svc-no-endpoints", because: crate::diagnose::families::causal_links::nobody_controls },
    ],
    ..Rule::DEFAULT
};

fn check(cluster: &Cluster) -> Vec<Finding> {
    let leases = || cluster.others.values().filter(|it| it.id.kind == Kind::Lease);
    let leads = |it: &&Other| {
        it.id.namespace.as_deref() == Some("kube-system") && matches!(it.id.name.as_str(), "kube-scheduler" | "kube-controller-manager")
    };
    let mut res = Vec::new();
    for lease in leases().filter(leads) {
        let Some((renewed, span)) = renewed(lease) else { continue };
        // Only other leases of the same output show when it was printed.
        let mut others: Vec<(Stamp, Span)> =
            leases().filter(|it| it.id != lease.id).filter_map(self::renewed).filter(|(_, at)| at.source == span.source).collect();
        others.sort();
        // The newest may come from a node whose clock is ahead, so the second newest counts.
        let Some((newest, newest_at)) = others.iter().rev().nth(1).copied() else { continue };
        let behind = newest.0.saturating_sub(renewed.0);
        if behind > STALE_SECS {
            res.push(finding(lease, behind, span, newest_at));
        }
    }
    res
}

const WAITS: Because = |_, cause, _| {
    (cause.subject.name == "kube-scheduler")
        .then(|| phrase!("the scheduler has no leader, so new pods are not scheduled", "没有调度器担任领导者，新 Pod 得不到调度"))
};

/// Source: `--leader-elect-lease-duration` 15 s, `--leader-elect-retry-period` 2 s; node leases of 40 s are renewed every 10 s.
const STALE_SECS: i64 = 60;

fn renewed(lease: &Other) -> Option<(Stamp, Span)> {
    let seen = lease.fields.get("spec.renewTime").or_else(|| lease.fields.get("Spec.Renew Time"))?;
    Some((Stamp::parse(&seen.value)?, seen.span))
}

fn finding(lease: &Other, behind: i64, span: Span, newest: Span) -> Finding {
    let name = lease.id.name.as_str();
    let impact = if name == "kube-scheduler" {
        phrase!(
            "New pods stay Pending with no events; running pods are unaffected.",
            "新 Pod 会一直处于 Pending 且没有任何事件；运行中的 Pod 不受影响。"
        )
    } else {
        phrase!(
            "Workloads are not reconciled or scaled, endpoints are not updated, and pods on lost nodes are not replaced.",
            "工作负载不再调谐和扩缩，端点不再更新，失联节点上的 Pod 也不会重建。"
        )
    };
    let lead = phrase!(
        "The leader normally renews the lease every 2 seconds, but this lease is {minutes} ‹minute|minutes› behind the \
        others in the same output. No replica is the leader.",
        "领导者通常每 2 秒续租一次，而这里比同一输出中的其他租约落后 {minutes} 分钟。没有任何副本在担任领导者。",
        minutes = behind / 60,
    );
    Finding::critical(phrase!(
        "{name} has no leader: its lease was last renewed {minutes} ‹minute|minutes› ago",
        "{name} 没有领导者：租约上次续期在 {minutes} 分钟之前",
        name = name,
        minutes = behind / 60
    ))
    .likely()
    .about(&lease.id)
    .why(Phrase { en: format!("{} {}", lead.en, impact.en), zh: lead.zh + &impact.zh })
    .fix(phrase!(
        "Read the logs of the {name} pods to see why none acquires the lease, and check that they can reach the API \
        server.",
        "查明为何没有 {name} Pod 担任领导者：查看日志，并确认它们能连上 API 服务器。",
        name = name
    ))
    .run(
        command!("kubectl get pods -n kube-system -l component={name} -o wide", name)
            .step(phrase!("are the replicas running?", "各副本在运行吗？")),
    )
    .run(
        command!("kubectl logs -n kube-system -l component={name} --tail=20", name)
            .step(phrase!("what the replicas are waiting for", "它们在等待什么")),
    )
    .proof(
        Proof::new(span, phrase!("last renewed", "上次续租"))
            .and(newest, phrase!("another lease in the same output", "同一输出中的另一个租约")),
    )
}
