//! An etcd pod is not ready.

use crate::catalogue::said::Said;
use crate::diagnose::families::termination::join_sentences;
use crate::diagnose::families::{log_findings, static_pod};
use crate::diagnose::rule::prelude::*;
use crate::model::component::Role;
use crate::model::topology::Quorum;

pub(super) const DEPTH: Depth = Depth::State;

pub(super) const RULE: Rule = Rule {
    summary: text!("An etcd pod is not ready.", "某个 etcd Pod 未就绪。"),
    needs: "kubectl get pods -n kube-system",
    check,
    explains: &[
        Link { effect: "readiness-failing", because: crate::diagnose::families::causal_links::same_pods },
        Link { effect: "etcd-quorum-lost", because: COUNTED },
        Link { effect: "etcd-quorum-at-risk", because: COUNTED },
        Link { effect: "apiserver-crashloop", because: LOCAL },
        Link { effect: "apiserver-etcd-unreachable", because: LOCAL },
    ],
    ..Rule::DEFAULT
};

fn check(cluster: &Cluster) -> Vec<Finding> {
    let mut found = static_pod::not_ready(cluster, Role::Etcd, |left| {
        let quorum = Quorum::new(u32::try_from(left + 1).unwrap_or(1), u32::try_from(left).unwrap_or(0));
        match cluster.topology.quorum.unwrap_or(quorum) {
            it if it.members == 1 => {
                phrase!("This is the only etcd member, so all writes fail.", "这是唯一的 etcd 成员，因此所有写入都会失败。")
            }
            it if it.has_majority() => phrase!(
                "{alive} of {members} members are up and quorum requires {needed}, so etcd still accepts writes.",
                "{members} 个成员中有 {alive} 个存活，法定人数为 {needed} 个，所以 etcd 仍可写入。",
                alive = it.alive,
                members = it.members,
                needed = it.needed,
            ),
            it => phrase!(
                "Only {alive} ‹member is|members are› up out of {members}, and quorum requires {needed}, so all writes fail.",
                "{members} 个成员中只剩 {alive} 个存活，而法定人数为 {needed} 个，因此所有写入都会失败。",
                alive = it.alive,
                members = it.members,
                needed = it.needed,
            ),
        }
    });
    for it in &mut found {
        let node = cluster.pods.get(&it.subject).and_then(|pod| pod.node.as_ref()).map(|it| it.value.as_str());
        let node = node.or(it.subject.name.strip_prefix("etcd-")).unwrap_or("NODE");
        it.fix = if log_findings::worst_line(cluster, &it.subject).is_some_and(|it| Said::DiskFull.is_in(&it.message)) {
            phrase!(
                "The disk holding /var/lib/etcd is full. Free up space (old images, logs, backups), but never delete etcd's \
                own files. etcd then restarts automatically.",
                "/var/lib/etcd 所在的磁盘已满。清理该磁盘（旧镜像、日志、备份），切勿删除 etcd 自身的文件；之后它会自行\
                启动。",
            )
        } else {
            join_sentences(
                &it.fix,
                &phrase!("A common cause is a full disk under /var/lib/etcd.", "常见原因是 /var/lib/etcd 所在的磁盘已满。"),
            )
        };
        it.next.push(
            command!("df -h /var/lib/etcd; df -i /var/lib/etcd").step_on(node, phrase!("whether the disk is full", "它的磁盘满了吗？")),
        );
    }
    found
}

const COUNTED: Because = |_, _, _| Some(phrase!("this is one of the members that are down", "它就是失效成员之一"));

const LOCAL: Because = |cluster, cause, effect| {
    // An API server that uses only its local member exits with it.
    let server = cluster.pods.get(&effect.subject)?.flag("etcd-servers");
    let local_only = server.is_none_or(|it| it.value.contains("127.0.0.1") && !it.value.contains(','));
    let node = |name: &str, of: &str| name.strip_prefix(of).map(str::to_owned);
    let same = node(&cause.subject.name, "etcd-")? == node(&effect.subject.name, "kube-apiserver-")?;
    (same && local_only).then(|| phrase!("the API server on that node uses this etcd member", "该节点的 API 服务器使用这个 etcd 成员"))
};
