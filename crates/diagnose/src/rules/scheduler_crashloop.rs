//! A kube-scheduler pod is not ready.

use porthole_model::component::Role;

use crate::families::static_pod;
use crate::prelude::*;
use crate::texts::rules_scheduler_crashloop as texts;

pub(super) const RULE: Rule = Rule {
    summary: texts::summary(),
    needs: "kubectl get pods -n kube-system",
    depth: Depth::State,
    phases: &[Phase::Run],
    site: &[Site::Scheduler],
    check,
    ..Rule::DEFAULT
};

fn check(input: &Input<'_>) -> Vec<Candidate> {
    static_pod::not_ready(input, Role::Scheduler, |left| if left == 0 { say!(why_no_other) } else { say!(why_only_leader, left) })
}
