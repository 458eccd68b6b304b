//! Fewer members than a majority are alive: etcd cannot write.

use crate::diagnose::families::etcd_members::members;
use crate::diagnose::rule::prelude::*;
use crate::model::topology::Quorum;

pub(super) const DEPTH: Depth = Depth::Cause;

pub(super) const RULE: Rule = Rule {
    summary: text!("Too few etcd members are up to form a quorum.", "存活的 etcd 成员不足法定人数。"),
    needs: "kubectl get pods -n kube-system",
    check,
    explains: &[
        Link {
            effect: "apiserver-crashloop",
            because: |_, _, _| {
                Some(phrase!("an API server cannot start while etcd has no leader", "etcd 没有领导者时，API 服务器无法启动"))
            },
        },
        Link {
            effect: "apiserver-request-timeout-etcd",
            because: |_, _, _| Some(phrase!("etcd cannot commit writes without quorum", "达不到法定人数，etcd 无法完成任何写入")),
        },
        Link {
            effect: "leader-election-churn",
            because: |_, _, _| Some(phrase!("leases cannot be renewed while etcd cannot write", "etcd 无法写入时，任何租约都无法续期")),
        },
        Link { effect: "node-all-notready-same-time", because: crate::diagnose::families::causal_links::nothing_stored },
        Link { effect: "readyz-check-failed", because: crate::diagnose::families::causal_links::check_of_etcd },
    ],
    ..Rule::DEFAULT
};

fn check(cluster: &Cluster) -> Vec<Finding> {
    let Some(quorum) = cluster.topology.quorum.filter(|it| !it.has_majority()) else { return Vec::new() };
    let Some(evidence) = members(cluster) else { return Vec::new() };
    let Quorum { members, alive, needed } = quorum;
    vec![
        Finding::critical(phrase!(
            "etcd has lost quorum: {alive} of {members} members up, {needed} needed",
            "etcd 失去法定人数：{members} 个成员只存活 {alive} 个，需要 {needed} 个",
            alive = alive,
            members = members,
            needed = needed
        ))
        // The list could still be printed, so the pods' status may be out of date.
        .possible()
        .also(cluster.topology.control_plane.iter().filter_map(|it| it.etcd.pod().cloned()).collect())
        // Source: etcd.io, "Runtime reconfiguration".
        .why(phrase!(
            "Without quorum, etcd rejects all writes, so nothing in the cluster can be changed. This list may have been taken \
            just before quorum was lost, or the pod statuses may be stale.",
            "失去法定人数后，etcd 会拒绝一切写入，集群无法做任何更改。这份列表可能是在此之前获取的，也可能是 Pod 状态滞后。",
        ))
        .fix(phrase!(
            "Restore the members one at a time, starting with the one that has the newest data.",
            "逐个恢复成员，先恢复数据最新的那个。",
        ))
        .last_resort(LastResort::if_down(
            "etcd",
            phrase!("Restore from a snapshot only if quorum cannot be recovered.", "只有在无法恢复法定人数时，才从快照恢复。"),
        ))
        .run(
            command!("kubectl get --raw '/readyz?verbose'")
                .step(phrase!("whether the API server can reach etcd", "API 服务器能连上 etcd 吗？")),
        )
        .run(
            command!("kubectl -n kube-system get pods -l component=etcd -o wide")
                .step(phrase!("the members and their nodes", "各成员及其所在节点")),
        )
        .proof(evidence),
    ]
}
