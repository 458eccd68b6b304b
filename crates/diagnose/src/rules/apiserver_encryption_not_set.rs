//! No encryption at rest: Secrets are stored in etcd as they are.

use porthole_model::component::Role;
use porthole_model::query::pods::{command_line, pods_of};

use crate::families::flags_step::describe;
use crate::prelude::*;
use crate::texts::rules_apiserver_encryption_not_set as texts;

pub(super) const RULE: Rule = Rule {
    summary: texts::summary(),
    needs: "kubectl describe pod kube-apiserver-…",
    posture: true,
    depth: Depth::Cause,
    site: &[Site::ApiServer],
    check,
    ..Rule::DEFAULT
};

fn check(input: &Input<'_>) -> Vec<Candidate> {
    let pods = pods_of(input, Role::ApiServer).filter(|pod| pod.flag("encryption-provider-config").is_none());
    pods.filter_map(|pod| Some((pod, command_line(pod)?)))
        .map(|(pod, command)| {
            Candidate::info(say!(title))
                .about(&pod.id)
                .why(say!(why))
                // Source: kubernetes.io, "Encrypting Confidential Data at Rest".
                .fix(say!(fix))
                .run(describe(pod))
                .proof(Proof::new(command, say!(note)))
        })
        .collect()
}
