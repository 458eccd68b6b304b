//! etcd keeps electing a new leader.

use crate::diagnose::families::log_findings;
use crate::diagnose::rule::prelude::*;

pub(super) const DEPTH: Depth = Depth::Cause;

pub(super) const RULE: Rule = Rule {
    summary: text!("The etcd leader keeps changing.", "etcd 反复更换领导者。"),
    needs: "kubectl logs -n kube-system etcd-…",
    check,
    explains: &[Link { effect: "leader-election-churn", because: STALL }],
    ..Rule::DEFAULT
};

fn check(cluster: &Cluster) -> Vec<Finding> {
    let mut facts = log_findings::current_facts(cluster, "etcd-leader-changes");
    // Each election writes up to three lines, and every start has one. Elections that are spread over days are routine maintenance.
    facts.retain(|it| it.count >= MIN_LINES && matches!((it.first, it.last), (Some(first), Some(last)) if last.0 - first.0 < DAY_SECS));
    let Some(first) = facts.first() else { return Vec::new() };
    let who = log_findings::log_names(&facts);
    let span = first.last.zip(first.first).map_or(0, |(last, first)| last.0 - first.0) / 60;
    log_findings::finding(
        cluster,
        &facts,
        Finding::warning(phrase!(
            "The etcd leader keeps changing ({who}: {lines} log ‹line|lines› in {span} ‹minute|minutes›)",
            "etcd 反复更换领导者（{who}：{span} 分钟内 {lines} 行）",
            who = who,
            lines = first.count,
            span = span
        ))
        .likely()
        // Source: etcd-io/etcd server/embed/config.go: `election-timeout` 1000 ms.
        .why(phrase!(
            "Members elect a new leader when heartbeats stop, by default for one second. Writes are blocked during an \
            election, so the API stalls and leases can expire. The usual causes are a slow disk on the leader, packet loss \
            between members, or a flapping member.",
            "成员收不到心跳（默认一秒）就会重新选主。选主期间无法写入：API 停顿，租约可能过期。原因通常是领导者磁盘慢、成员间网络丢包，\
             或某个成员时好时坏。",
        ))
        .fix(phrase!(
            "Check the members' disks first (\"slow fdatasync\"), then packet loss and latency between them on port \
            2380.",
            "先检查各成员的磁盘（“slow fdatasync”），再检查它们之间 2380 端口的丢包与延迟。"
        ))
        .run(
            command!(
                "kubectl logs -n kube-system {name} --tail=500",
                name = first
                    .name
                    .as_deref()
                    .filter(|it| it.starts_with("etcd-"))
                    .map_or_else(|| command!("-l component=etcd"), |pod| command!("{pod}", pod))
            )
            .step(phrase!("what happens right before each change", "每次更换之前发生了什么")),
        ),
    )
}

const STALL: Because = |_, _, _| Some(phrase!("leases cannot be renewed during an etcd leader election", "etcd 选主期间无法续租"));

/// Lines of one log: at least three elections besides the one at the start.
const MIN_LINES: u64 = 8;
const DAY_SECS: i64 = 86_400;
