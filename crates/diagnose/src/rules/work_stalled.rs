//! A ready pod keeps starting tasks, and no longer finishes any.

use porthole_model::health::Health;
use porthole_model::identity::whole_of;
use porthole_model::observations::Stall;

use crate::families::survey::survey;
use crate::prelude::*;
use crate::texts::rules_work_stalled as texts;

pub(super) const RULE: Rule = Rule {
    summary: texts::summary(),
    needs: "kubectl logs …",
    depth: Depth::State,
    check: |input| input.observations.stalls.iter().filter_map(|stall| note(input, stall)).collect(),
    ..Rule::DEFAULT
};

fn note(input: &Input<'_>, Stall { pod, finished, unfinished }: &Stall) -> Option<Candidate> {
    let (start, end) = (*unfinished.last()?, *finished.last()?);
    if matches!(input.health(pod), Health::Harmed | Health::Gone) || input.provenance.is_of_previous_run(start) {
        return None;
    }
    let name = Wording::name(&whole_of(input, pod).name);
    let draft = Candidate::info(say!(title, name)).likely().about(pod).why(say!(why)).fix(say!(fix, name));
    Some(draft.steps(survey(input, pod)).proof(Proof::new(start, say!(note_start)).and(end, say!(note_end))))
}
