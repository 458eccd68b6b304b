//! No encryption at rest: Secrets are stored in etcd as they are.

use crate::diagnose::families::flags_step::describe;
use crate::diagnose::rule::prelude::*;
use crate::model::component::Role;
use crate::model::query::pods::{command_line, pods_of};

pub(super) const DEPTH: Depth = Depth::Cause;

pub(super) const RULE: Rule = Rule {
    summary: text!("--encryption-provider-config is not set.", "没有设置 --encryption-provider-config。"),
    needs: "kubectl describe pod kube-apiserver-…",
    posture: true,
    check,
    ..Rule::DEFAULT
};

fn check(cluster: &Cluster) -> Vec<Finding> {
    let pods = pods_of(cluster, Role::ApiServer).filter(|pod| pod.flag("encryption-provider-config").is_none());
    pods.filter_map(|pod| Some((pod, command_line(pod)?)))
        .map(|(pod, command)| {
            Finding::info(phrase!("Secrets are stored unencrypted in etcd", "Secret 在 etcd 中未加密"))
                .about(&pod.id)
                .why(phrase!(
                    "Without `--encryption-provider-config`, anyone with access to etcd's disk or a snapshot can read every Secret.",
                    "没有 `--encryption-provider-config`，能读到 etcd 磁盘或快照的人，就能读到所有 Secret。",
                ))
                // Source: kubernetes.io, "Encrypting Confidential Data at Rest".
                .fix(phrase!(
                    "Set up encryption at rest, then rewrite every Secret so that it is stored encrypted.",
                    "启用静态加密，然后重写所有 Secret，使其以加密形式存储。"
                ))
                .run(describe(pod))
                .proof(Proof::new(
                    command,
                    phrase!("this command has no `--encryption-provider-config`", "这条命令中没有 `--encryption-provider-config`"),
                ))
        })
        .collect()
}
