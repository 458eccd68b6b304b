//! A ready pod keeps logging an error that no entry knows, and the input shows that it does harm.

use std::collections::{BTreeMap, BTreeSet};

use porthole_base::strings::truncate;
use porthole_catalogue::entry::Harm;
use porthole_model::identity::whole_of;

use crate::candidate::FailingCall;
use crate::families::log_findings::quote_error;
use crate::families::survey::survey;
use crate::prelude::*;
use crate::read::innermost_error::headline;
use crate::read::standing::calls::targets;
use crate::read::standing::ready::Sign;
use crate::read::{Message, Record};
use crate::texts::rules_error_continues as texts;

pub(super) const RULE: Rule = Rule {
    summary: texts::summary(),
    needs: "kubectl logs …",
    depth: Depth::State,
    phases: &[Phase::Run],
    site: &[Site::Pod],
    check,
    ..Rule::DEFAULT
};

const MAX_TITLE_CHARS: usize = 120;

/// One finding for each workload, unless its failing requests or a known error already have one.
fn check(input: &Input<'_>) -> Vec<Candidate> {
    let mut reported: BTreeSet<ObjectRef> = input.outages.iter().map(|outage| outage.workload.clone()).collect();
    let mut most_frequent: BTreeMap<ObjectRef, &Message<'_>> = BTreeMap::new();
    for message in input.messages.iter().filter(|message| message.harm.is_some()) {
        let Some(workload) = message.statement.object.as_ref().map(|id| whole_of(input, id)) else { continue };
        if let Some(chain) = &message.chain {
            reported.extend(matches!(chain.harm(), Harm::Critical | Harm::Warning).then_some(workload));
        } else if (message.continues || message.harm == Some(Sign::RejectedValue))
            && most_frequent.get(&workload).is_none_or(|known| known.statement.count <= message.statement.count)
        {
            most_frequent.insert(workload, message);
        }
    }
    most_frequent.retain(|workload, _| !reported.contains(workload));
    most_frequent.iter().filter_map(|(workload, message)| finding(input, workload, message)).collect()
}

fn finding(input: &Input<'_>, workload: &ObjectRef, message: &Message<'_>) -> Option<Candidate> {
    let (Record::Log(fact), Some(subject)) = (message.record, &message.statement.object) else { return None };
    let (name, error) = (&workload.name, truncate(headline(&fact.message).trim(), MAX_TITLE_CHARS));
    let continuing = say!(title, name, error);
    let (title, why) = match message.harm? {
        Sign::FailedCall => (continuing, say!(why_call)),
        Sign::FailedCallers => (continuing, say!(why_callers, name)),
        Sign::Alarm | Sign::SharedByReplicas => return None,
        Sign::ReplacedSuccesses => (continuing, say!(why_replaced)),
        Sign::BeganWithRollout => (continuing, say!(why_rollout)),
        Sign::RejectedValue => (say!(title_rejected, kind = workload.kind.name(), name), say!(why_rejected, name)),
    };
    let mut proof = Proof::new(fact.last_span, Wording::Empty);
    let why = quote_error(input, fact, &mut proof).then(&why);
    let found = Candidate::warning(title).likely().about(subject).why(why).fix(say!(fix)).steps(survey(input, subject)).proof(proof);
    Some(Candidate {
        call: Some(FailingCall { from: subject.clone(), to: targets(input, message).into_iter().cloned().collect() }),
        ..found
    })
}
