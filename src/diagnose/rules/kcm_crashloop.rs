//! A kube-controller-manager pod is not ready.

use crate::diagnose::families::static_pod;
use crate::diagnose::prelude::*;
use crate::diagnose::texts::rules_kcm_crashloop as texts;
use crate::model::component::Role;

pub(super) const RULE: Rule = Rule {
    summary: texts::summary(),
    needs: "kubectl get pods -n kube-system",
    depth: Depth::State,
    site: &[Site::Controllers],
    check,
    explains: &[
        Link::new("leader-lease-stale", crate::diagnose::families::causal_links::own_lease),
        Link::new("readiness-failing", crate::diagnose::families::causal_links::same_pods),
        Link::new("workload-unavailable", crate::diagnose::families::causal_links::nobody_controls),
        Link::new("svc-no-endpoints", crate::diagnose::families::causal_links::nobody_controls),
    ],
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
