//! A read that fails while the user examines a fault is no part of that fault.

use std::collections::BTreeSet;

use crate::base::span::Span;
use crate::diagnose::prelude::*;
use crate::diagnose::read::standing::{Resolution, Standing};
use crate::model::health::Health;

/// Removes the alarms about failed reads, unless they still stop the user and the text shows no other fault.
/// `earlier` has a line of each earlier incident.
pub(in crate::diagnose) fn set_aside(input: &mut Input<'_>, candidates: &mut Vec<Candidate>, mut earlier: impl Iterator<Item = Span>) {
    let lines: BTreeSet<Span> = input.failed_reads().map(|(message, _)| message.span).collect();
    if lines.is_empty() {
        return;
    }
    let is_failed_read = |candidate: &Candidate| candidate.evidence.iter().all(|line| lines.contains(&line.span));
    let has_fault = candidates.iter().any(|other| (other.is_alarm() || other.has_tag(Tag::Alert)) && !is_failed_read(other));
    if !has_fault
        && !input.has_narrowed_failed_reads()
        && earlier.all(|line| lines.contains(&line))
        && !input.noteworthy_pods().any(|pod| input.health(&pod.id) == Health::Harmed)
    {
        return;
    }
    candidates.retain(|candidate| !(candidate.is_alarm() && is_failed_read(candidate)));
    for message in input.messages.iter_mut().filter(|message| lines.contains(&message.statement.span)) {
        message.standing = Standing::Resolved(Resolution::Background);
    }
}
