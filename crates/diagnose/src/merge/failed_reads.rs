//! A read that fails while the user examines a fault is no part of that fault.

use std::collections::BTreeSet;

use porthole_base::span::Span;
use porthole_model::health::Health;

use crate::prelude::*;
use crate::read::standing::{Resolution, Standing};

/// More failed reads come from a script, which corrects nothing.
const MAX_SLIPS: usize = 50;

/// Removes the alarms about failed reads, unless they still stop the user and the text shows no other fault.
/// `earlier` has a line of each earlier incident.
pub(crate) fn set_aside(input: &mut Input<'_>, candidates: &mut Vec<Candidate>, mut earlier: impl Iterator<Item = Span>) {
    let cluster = input.cluster;
    remove(input, candidates, &cluster.corrected_execs().into_iter().collect(), Resolution::Superseded);
    let missing_programs = input.messages.iter().map(|message| &message.statement).filter(|it| it.text.contains("command not found"));
    let mistyped = missing_programs.take(MAX_SLIPS).map(|error| error.span).filter(|line| cluster.has_corrected_program(*line)).collect();
    remove(input, candidates, &mistyped, Resolution::Superseded);
    let lines: BTreeSet<Span> = cluster.failed_reads().map(|(message, _)| message.span).collect();
    if lines.is_empty() {
        return;
    }
    let is_fault = |other: &Candidate| other.is_alarm() || other.has_tag(Tag::Alert) || is_waiting(cluster, other);
    let has_fault = candidates.iter().any(|other| is_fault(other) && !rests_on(other, &lines))
        || !earlier.all(|line| lines.contains(&line))
        || cluster.noteworthy_pods().any(|pod| cluster.health(&pod.id) == Health::Harmed);
    if has_fault || cluster.has_narrowed_failed_reads() {
        remove(input, candidates, &lines, Resolution::Background);
    } else {
        let slips = cluster.failed_reads().take(MAX_SLIPS).filter(|(error, failure)| cluster.is_corrected_slip(error, *failure));
        remove(input, candidates, &slips.map(|(error, _)| error.span).collect(), Resolution::Superseded);
    }
}

/// Whether it is a note that an object which the user has printed is not ready yet.
fn is_waiting(cluster: &Cluster, note: &Candidate) -> bool {
    let is_chosen = note.evidence.iter().all(|line| !cluster.provenance.is_collected(line.span));
    note.rule.is_some_and(|rule| !rule.phases.is_empty()) && is_chosen && note.subject.kind != Kind::Pod
}

fn rests_on(candidate: &Candidate, lines: &BTreeSet<Span>) -> bool {
    candidate.evidence.iter().all(|line| lines.contains(&line.span))
}

fn remove(input: &mut Input<'_>, candidates: &mut Vec<Candidate>, lines: &BTreeSet<Span>, resolution: Resolution) {
    candidates.retain(|candidate| !(candidate.is_alarm() && rests_on(candidate, lines)));
    for message in input.messages.iter_mut().filter(|message| lines.contains(&message.statement.span)) {
        message.standing = Standing::Resolved(resolution);
    }
}
