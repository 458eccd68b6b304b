//! Audit logs are written and never deleted.

use porthole_model::component::Role;
use porthole_model::query::pods::pods_of;

use crate::facts::releases::minor;
use crate::families::flags_step::describe;
use crate::prelude::*;
use crate::texts::rules_apiserver_audit_no_rotation as texts;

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
    let mut res = Vec::new();
    // Source: kubernetes/kubernetes#136478, released with 1.36: maxage is 366 and maxbackup 100 unless set. Before, both are 0, which
    // keeps every file.
    let limited = input.version.as_ref().and_then(|it| minor(&it.value)).is_some_and(|it| it >= 36);
    for pod in pods_of(input, Role::ApiServer) {
        let unset = |name: &str| pod.flag(name).map_or(!limited, |it| it.value == "0");
        let Some(path) = pod.flag("audit-log-path").filter(|it| it.value != "-") else { continue };
        if pod.flag("audit-policy-file").is_none() || !unset("audit-log-maxage") || !unset("audit-log-maxbackup") {
            continue;
        }
        res.push(
            Candidate::info(say!(title))
                .about(&pod.id)
                .why(say!(why, path = path.value))
                .fix(say!(fix))
                .run(describe(pod))
                .proof(Proof::new(path.span, say!(note))),
        );
    }
    res
}
