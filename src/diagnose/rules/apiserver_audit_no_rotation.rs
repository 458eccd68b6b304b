//! Audit logs are written and never deleted.

use crate::diagnose::facts::releases::minor;
use crate::diagnose::families::flags_step::describe;
use crate::diagnose::rule::prelude::*;
use crate::model::component::Role;
use crate::model::query::pods::pods_of;

pub(super) const DEPTH: Depth = Depth::Cause;

pub(super) const RULE: Rule = Rule {
    summary: text!("Audit logs are never deleted.", "审计日志从不删除。"),
    needs: "kubectl describe pod kube-apiserver-…",
    posture: true,
    check,
    ..Rule::DEFAULT
};

fn check(cluster: &Cluster) -> Vec<Finding> {
    let mut res = Vec::new();
    // Source: kubernetes/kubernetes#136478, released with 1.36: maxage is 366 and maxbackup 100 unless set. Before, both are 0, which
    // keeps every file.
    let limited = cluster.version.as_ref().and_then(|it| minor(&it.value)).is_some_and(|it| it >= 36);
    for pod in pods_of(cluster, Role::ApiServer) {
        let unset = |name: &str| pod.flag(name).map_or(!limited, |it| it.value == "0");
        let Some(path) = pod.flag("audit-log-path").filter(|it| it.value != "-") else { continue };
        if pod.flag("audit-policy-file").is_none() || !unset("audit-log-maxage") || !unset("audit-log-maxbackup") {
            continue;
        }
        res.push(
            Finding::info(phrase!("Audit logs are never deleted and can fill the disk", "审计日志从不删除，可能写满磁盘"))
                .about(&pod.id)
                .why(phrase!(
                    "When {path} reaches its size limit, it is rotated and the old file is kept. If etcd shares the disk, etcd \
                    stops once the disk is full.",
                    "{path} 写满后轮转，旧文件全部保留。如果 etcd 也使用该磁盘，磁盘写满后 etcd 会停止。",
                    path = path.value,
                ))
                .fix(phrase!(
                    "Set `--audit-log-maxage=30 --audit-log-maxbackup=10 --audit-log-maxsize=100`, or the values your \
                    retention policy requires.",
                    "设置 `--audit-log-maxage=30 --audit-log-maxbackup=10 --audit-log-maxsize=100`，或按留存要求取值。"
                ))
                .run(describe(pod))
                .proof(Proof::new(
                    path.span,
                    phrase!(
                        "an audit log without `--audit-log-maxage` and `--audit-log-maxbackup`",
                        "设置了审计日志，但没有 `--audit-log-maxage` 和 `--audit-log-maxbackup`"
                    ),
                )),
        );
    }
    res
}
