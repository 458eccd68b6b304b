//! An audit log path without a policy: nothing is written.

use porthole_model::component::Role;
use porthole_model::query::pods::pods_of;

use crate::families::flags_step::describe;
use crate::prelude::*;
use crate::texts::rules_apiserver_audit_path_without_policy as texts;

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
    let pods = pods_of(input, Role::ApiServer).filter(|pod| pod.flag("audit-policy-file").is_none());
    pods.filter_map(|pod| Some((pod, pod.flag("audit-log-path")?)))
        .map(|(pod, path)| {
            Candidate::info(say!(title))
                .about(&pod.id)
                // Source: kubernetes/apiserver pkg/server/options/audit.go.
                .why(say!(why, path = path.value))
                .fix(say!(fix))
                .run(describe(pod))
                .proof(Proof::new(path.span, say!(note)))
        })
        .collect()
}
