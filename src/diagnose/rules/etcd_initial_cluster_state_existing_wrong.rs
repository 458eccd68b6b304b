//! An etcd member cannot join: it starts as one of another cluster, or as a new one.

use crate::diagnose::families::log_findings;
use crate::diagnose::rule::prelude::*;
use crate::model::health::Health;

pub(super) const DEPTH: Depth = Depth::Cause;

pub(super) const RULE: Rule = Rule {
    summary: text!("An etcd member cannot join the cluster.", "某个 etcd 成员无法加入集群。"),
    needs: "kubectl logs -n kube-system etcd-…",
    check,
    explains: &[Link { effect: "etcd-crashloop", because: SAME }],
    ..Rule::DEFAULT
};

fn check(cluster: &Cluster) -> Vec<Finding> {
    let mut facts = log_findings::current_facts(cluster, "etcd-initial-cluster-state-existing-wrong");
    facts.extend(log_findings::current_facts(cluster, "etcd-member-removed"));
    // A member that is ready has joined. It logs the same words about a peer that has not.
    facts.retain(|it| cluster.health(&log_findings::log_object(cluster, it)) != Health::Healthy);
    let Some(first) = facts.first() else { return Vec::new() };
    let who = log_findings::log_names(&facts);
    let node = first.name.as_deref().and_then(|it| it.strip_prefix("etcd-")).unwrap_or("control-plane");
    let removed = first.signature == "etcd-member-removed";
    log_findings::finding(
        cluster,
        &facts,
        Finding::critical(if removed {
            phrase!(
                "{who} was removed from the etcd cluster but is still trying to start",
                "{who} 已被移出 etcd 集群，却仍在启动",
                who = who
            )
        } else {
            phrase!("{who} cannot join the etcd cluster", "{who} 无法加入其他 etcd 成员", who = who)
        })
        .why(phrase!(
            "The log shows \"{said}\". The member's data directory or --initial-cluster flags do not match the cluster, \
            usually because it was replaced, restored, or added without being registered.",
            "日志：“{said}”。它的数据目录或 --initial-cluster 参数与集群不符，通常是因为成员曾被替换、从备份恢复，或添加时没有登记。",
            said = log_findings::excerpt(&first.message),
        ))
        .fix(phrase!(
            "Compare the member's flags with `etcdctl member list` on a healthy member, and check that the others have quorum.",
            "把该成员的参数与健康成员上 `etcdctl member list` 的输出对比，并确认其余成员满足法定人数。",
        ))
        // Source: etcd.io, "Runtime reconfiguration"; kubeadm, phases/reset/removeetcdmember.go.
        .last_resort(
            LastResort::if_down(
                "etcd",
                phrase!(
                    "If they do, run `kubeadm reset` on the node, which erases this member's data, and rejoin it as a control-plane node.",
                    "如果满足，在该节点上执行 `kubeadm reset`（会清除该成员的数据），再作为控制平面节点重新加入。",
                ),
            )
            .on("kubeadm"),
        )
        .last_resort(LastResort::if_down(
            "etcd",
            phrase!(
                "If they do, replace the member as your distribution documents: it must be registered with `etcdctl member add`, and \
                start without its old data and with `--initial-cluster-state=existing`.",
                "如果满足，按所用发行版的文档替换该成员：它需要用 `etcdctl member add` 登记，不带旧数据，并以 \
                `--initial-cluster-state=existing` 启动。",
            ),
        ))
        .run(
            command!("kubectl get pods -n kube-system -l component=etcd -o wide")
                .step(phrase!("a healthy member to run etcdctl on", "可执行 etcdctl 的健康成员")),
        )
        .run(
            command!("grep -- '--initial-cluster' /etc/kubernetes/manifests/etcd.yaml; ls /var/lib/etcd/member")
                .step_on(node, phrase!("the member's flags, and any leftover data", "它的启动参数，以及是否有旧数据")),
        ),
    )
}

const SAME: Because = |cluster, cause, effect| {
    log_findings::is_about_pod(cluster, cause, &effect.subject)
        .then(|| phrase!("the log shows that the member does not belong to the cluster", "日志显示该成员不属于该集群"))
};
