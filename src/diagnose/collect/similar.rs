//! An unknown error that differs from a known message by one word, as it does after a program has reworded it.

use crate::catalogue::chain::{Chain, Fit};
use crate::catalogue::entry::Harm;
use crate::catalogue::schema::Role;
use crate::catalogue::{Circumstances, Meaning, resembling};
use crate::diagnose::candidate::Candidate;
use crate::diagnose::collect::from_messages;
use crate::diagnose::read::Input;

/// Each comparison visits every pattern.
const MAX_COMPARED: usize = 5;

/// The candidate for the last such error that the user chose, unless there is an alarm.
pub(super) fn candidate(input: &Input<'_>, others: &[Candidate]) -> Option<Candidate> {
    if others.iter().any(Candidate::is_alarm) {
        return None;
    }
    let latest_first = input.messages.iter().enumerate().rev();
    let unknown = latest_first.filter(|(_, it)| it.chain.is_none() && it.is_open() && it.statement.is_loud() && !it.is_collected());
    unknown.take(MAX_COMPARED).find_map(|(at, message)| {
        let statement = &message.statement;
        let entry =
            resembling(statement.text, Circumstances { program: statement.program, reason: statement.reason, ..Default::default() })?;
        let is_stranger = entry.is_about_cluster() && message.is_of_application(input);
        let is_fault =
            entry.role() == Role::Cause && matches!(entry.harm, Harm::Critical | Harm::Warning) && entry.last_resorts().is_empty();
        let chain = Chain { fit: Fit::Similar, ..Chain::of(Meaning { entry, slots: Vec::new() }) };
        (is_fault && !is_stranger).then(|| from_messages::candidate(input, at, message, chain))
    })
}
