//! The data of an etcd member is damaged.

use crate::diagnose::families::log_findings;
use crate::diagnose::rule::prelude::*;

pub(super) const DEPTH: Depth = Depth::Cause;

pub(super) const RULE: Rule = Rule {
    summary: text!("An etcd member's data is corrupt.", "某个 etcd 成员的数据已损坏。"),
    needs: "kubectl logs -n kube-system etcd-…",
    check,
    explains: &[Link { effect: "etcd-crashloop", because: SAME }],
    ..Rule::DEFAULT
};

fn check(cluster: &Cluster) -> Vec<Finding> {
    let facts = log_findings::current_facts(cluster, "etcd-data-corrupt");
    let Some(first) = facts.first() else { return Vec::new() };
    // etcdctl only reports the alarm.
    let who = log_findings::log_names(&facts).replace("etcdctl", "etcd");
    let node = first.name.as_deref().map_or("control-plane", |it| it.strip_prefix("etcd-").unwrap_or(it));
    log_findings::finding(
        cluster,
        &facts,
        Finding::critical(phrase!("The data of {who} is corrupt", "{who} 的数据已损坏", who = who))
            .why(phrase!(
                "The log shows \"{said}\". The usual causes are a power failure during a write, a disk that acknowledges \
                writes too early, or a data directory restored from a different point in time. The cluster's data is safe as \
                long as a majority of members are healthy.",
                "日志：“{said}”。常见原因：写入时断电、磁盘过早确认写入，或恢复了其他时间的数据目录。只要多数成员正常，\
                集群数据就是安全的。",
                said = log_findings::excerpt(&first.message),
            ))
            .fix(phrase!(
                "Back up the member's data directory, usually /var/lib/etcd, and check that a majority of members are healthy.",
                "备份该成员的数据目录（通常是 /var/lib/etcd），并确认多数成员健康。",
            ))
            // After `kubeadm init` and every upgrade the manifest names this member alone. Source: kubernetes/kubernetes
            // cmd/kubeadm/app/phases/etcd/local.go.
            .last_resort(
                LastResort::if_down(
                    "etcd",
                    phrase!(
                        "If they are, run `kubeadm reset` on that node and rejoin it as a control-plane node. Do not just empty the \
                        directory: the member may then start a new, empty cluster. Without a healthy majority, restore a snapshot; \
                        changes made since the snapshot are lost.",
                        "如果是，在该节点上执行 `kubeadm reset`，再作为控制平面节点重新加入。不要只清空目录：该成员可能因此启动一个\
                        新的空集群。如果健康成员不足多数，则从快照恢复；快照之后的更改会丢失。",
                    ),
                )
                .on("kubeadm"),
            )
            .last_resort(LastResort::if_down(
                "etcd",
                phrase!(
                    "If they are, replace the member as your distribution documents. Without a healthy majority, restore a snapshot; \
                    changes made since the snapshot are lost.",
                    "如果是，按所用发行版的文档替换该成员。如果健康成员不足多数，则从快照恢复；快照之后的更改会丢失。",
                ),
            ))
            .run(
                command!("kubectl get pods -n kube-system -l component=etcd -o wide")
                    .step(phrase!("which other members are ready", "其他哪些成员就绪")),
            )
            .run(
                command!("ls -l /var/lib/etcd/member/snap /var/lib/etcd/member/wal; dmesg | grep -iE 'i/o error|ext4|xfs' | tail")
                    .step_on(node, phrase!("whether the disk reports errors", "磁盘是否报错")),
            ),
    )
}

const SAME: Because = |cluster, cause, effect| {
    log_findings::is_about_pod(cluster, cause, &effect.subject).then(|| phrase!("the log reports unreadable data", "日志显示数据无法读取"))
};
