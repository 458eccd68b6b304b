//! An audit log path without a policy: nothing is written.

use crate::diagnose::families::flags_step::describe;
use crate::diagnose::rule::prelude::*;
use crate::model::component::Role;
use crate::model::query::pods::pods_of;

pub(super) const DEPTH: Depth = Depth::Cause;

pub(super) const RULE: Rule = Rule {
    summary: text!("--audit-log-path is set without --audit-policy-file.", "设置了 --audit-log-path，却没有 --audit-policy-file。"),
    needs: "kubectl describe pod kube-apiserver-…",
    posture: true,
    check,
    ..Rule::DEFAULT
};

fn check(cluster: &Cluster) -> Vec<Finding> {
    let pods = pods_of(cluster, Role::ApiServer).filter(|pod| pod.flag("audit-policy-file").is_none());
    pods.filter_map(|pod| Some((pod, pod.flag("audit-log-path")?)))
        .map(|(pod, path)| {
            Finding::info(phrase!("The audit log stays empty: no audit policy is set", "审计日志始终为空：没有设置审计策略"))
                .about(&pod.id)
                // Source: kubernetes/apiserver pkg/server/options/audit.go.
                .why(phrase!(
                    "`--audit-log-path={path}` is set, but without `--audit-policy-file` the API server logs no requests.",
                    "`--audit-log-path={path}` 指定了文件，但没有 `--audit-policy-file`，API 服务器不会记录任何请求。",
                    path = path.value,
                ))
                .fix(phrase!(
                    "Write an audit policy, mount it into the pod and set `--audit-policy-file`. If you do not need auditing, \
                    remove `--audit-log-path`.",
                    "编写审计策略，挂载到 Pod 中并设置 `--audit-policy-file`。如果不需要审计，则去掉 `--audit-log-path`。"
                ))
                .run(describe(pod))
                .proof(Proof::new(
                    path.span,
                    phrase!("a log path, but no `--audit-policy-file`", "有路径，但命令中没有 `--audit-policy-file`"),
                ))
        })
        .collect()
}
