//! A kube-controller-manager pod is not ready.

use porthole_model::component::Role;

use crate::families::static_pod;
use crate::prelude::*;
use crate::texts::rules_kcm_crashloop as texts;

pub(super) const RULE: Rule = Rule {
    summary: texts::summary(),
    needs: "kubectl get pods -n kube-system",
    depth: Depth::State,
    phases: &[Phase::Run],
    site: &[Site::Controllers],
    check,
    ..Rule::DEFAULT
};

fn check(input: &Input<'_>) -> Vec<Candidate> {
    static_pod::not_ready(
        input,
        Role::ControllerManager,
        |left| {
            if left == 0 { say!(why_no_other) } else { say!(why_other_replicas, left) }
        },
    )
}
