//! An earlier output shows a fault that a newer one does not: its object is repaired, replaced or gone.

use std::collections::BTreeSet;

use crate::diagnose::prelude::*;
use crate::diagnose::texts::rules_fault_over as texts;
use crate::model::health::Health;
use crate::model::identity::whole_of;
use crate::model::provenance::{LOGGED_ERRORS, PastFault};

pub(super) const RULE: Rule =
    Rule { summary: texts::summary(), needs: "the same command twice", depth: Depth::State, check, ..Rule::DEFAULT };

fn check(input: &Input<'_>) -> Vec<Candidate> {
    if input.provenance.past_faults.is_empty() {
        return Vec::new();
    }
    // One note for each workload, and none while one of its pods fails. A pod's state says more than its workload's.
    let mut covered: BTreeSet<ObjectRef> =
        input.noteworthy_pods().filter(|pod| input.health(&pod.id) == Health::Harmed).map(|pod| whole_of(input, &pod.id)).collect();
    // One bundle is one moment, and revisions and slices come and go.
    let faults = input.provenance.past_faults.iter().filter(|fault| {
        !input.provenance.is_collected(fault.proof) && !matches!(fault.object.kind, Kind::ReplicaSet | Kind::EndpointSlice)
    });
    let (of_pods, others): (Vec<_>, Vec<_>) = faults.partition(|fault| fault.object.kind == Kind::Pod && fault.was.value != LOGGED_ERRORS);
    of_pods.into_iter().chain(others).filter(|fault| covered.insert(whole_of(input, &fault.object))).map(note).collect()
}

fn note(fault: &PastFault) -> Candidate {
    let (kind, name) = (fault.object.kind.name(), fault.object.name.as_str());
    let what = if fault.object.kind == Kind::Pod { Wording::value(fault.object.workload().1) } else { say!(object, kind, name) };
    let state = if fault.was.value.is_empty() { say!(not_ready) } else { Wording::value(&fault.was.value) };
    let draft = match &fault.successor {
        None => Candidate::info(say!(title_gone, what, state)).why(say!(why_gone)).fix(say!(fix_gone)),
        Some(_) if fault.was.value == LOGGED_ERRORS => Candidate::info(say!(title_quiet, what)).why(say!(why)).fix(say!(fix)),
        Some(successor) if *successor == fault.object => Candidate::info(say!(title_healthy, what, state)).why(say!(why)).fix(say!(fix)),
        Some(_) => Candidate::info(say!(title_replaced, what, state)).why(say!(why)).fix(say!(fix)),
    };
    draft.about(&fault.object).proof(Proof::new(fault.proof, say!(note_newer)).and(fault.was.span, say!(note_earlier)))
}
