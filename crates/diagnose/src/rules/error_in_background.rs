//! A ready application keeps logging an error, but its requests succeed far more often.

use porthole_model::identity::whole_of;

use crate::prelude::*;
use crate::read::standing::background::successes_beside;
use crate::texts::rules_error_in_background as texts;

pub(super) const RULE: Rule =
    Rule { summary: texts::summary(), needs: "kubectl logs …", depth: Depth::State, for_effects: Some(check), ..Rule::DEFAULT };

/// A bundle can have such errors in hundreds of workloads.
const MAX_NOTES: usize = 5;

/// Beside an alarm, the same error may be a part of the fault.
fn check(input: &Input<'_>, others: &[Candidate]) -> Vec<Candidate> {
    let mut notes = Vec::new();
    if others.iter().any(Candidate::is_alarm) {
        return notes;
    }
    for (at, message) in input.messages.iter().enumerate().filter(|(_, message)| message.continues) {
        let Some((pod, successes)) = message.statement.object.as_ref().zip(successes_beside(input, message)) else { continue };
        let mut evidence = Proof::new(message.statement.span, say!(note_error));
        for line in successes {
            evidence.add(line, say!(note_success));
        }
        let note = Candidate::info(say!(title, name = whole_of(input, pod).name)).about(pod).why(say!(why)).fix(say!(fix)).proof(evidence);
        notes.push(Candidate { messages: vec![at], ..note });
        if notes.len() == MAX_NOTES {
            break;
        }
    }
    notes
}
