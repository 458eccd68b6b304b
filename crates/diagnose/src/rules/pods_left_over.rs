//! Failed pods remain, although their workload has replaced them.

use porthole_model::query::workload::{Group, any_status, groups_by};

use crate::families::wiring::describe;
use crate::prelude::*;
use crate::texts::rules_pods_left_over as texts;

pub(super) const RULE: Rule =
    Rule { summary: texts::summary(), needs: "kubectl get pods,deploy", depth: Depth::State, check, ..Rule::DEFAULT };

fn check(input: &Input<'_>) -> Vec<Candidate> {
    let dead = input.noteworthy_pods().filter(|pod| input.is_surplus(pod) && input.is_replaced(pod));
    groups_by(dead.collect(), any_status).iter().map(finding).collect()
}

fn finding(group: &Group<'_>) -> Candidate {
    Candidate::info(group.one_or_several(say!(title_one, workload = group.workload), |n, workload| say!(title_several, n, workload)))
        .about(&group.first.id)
        .also(group.also())
        .why(say!(why))
        .fix(say!(fix))
        .run(describe(&group.first.id, say!(shows)))
        .proof(group.quote_status(say!(note)))
}
