//! A stack trace is one chain: the exception at its top yields to the innermost one that the catalogue knows.

use std::collections::BTreeMap;

use porthole_base::span::SourceId;
use porthole_catalogue::target::server_of_exception;

use crate::prelude::*;
use crate::read::Message;
use crate::read::standing::MAX_TRACE_LINES;

/// The inner exceptions by their place, each with the position of its candidate.
type Causes<'a> = BTreeMap<(SourceId, u32), (&'a Message<'a>, usize)>;

/// `candidates` are those of single messages. The cause takes over the severity of the exception that wraps it.
pub(super) fn yield_to_causes(input: &Input<'_>, mut candidates: Vec<Candidate>) -> Vec<Candidate> {
    let message = |it: &Candidate| input.message(it.reading.as_ref()?.message);
    let causes = candidates
        .iter()
        .enumerate()
        .filter(|(_, it)| it.is_alarm())
        .filter_map(|(at, it)| Some((message(it).filter(|it| it.is_inner_exception())?, at)));
    let causes: Causes<'_> = causes.map(|(message, at)| (place(message), (message, at))).collect();
    let innermost = |candidate: &Candidate| {
        let outer = message(candidate).filter(|_| candidate.is_vague() || candidate.depth < Depth::Cause)?;
        let (source, line) = place(outer);
        let below = causes.range((source, line + 1)..(source, line.saturating_add(MAX_TRACE_LINES)));
        let same_log = below.map(|(_, it)| it).take_while(|(inner, _)| is_same_log(inner, outer));
        same_log.last().map(|(_, at)| *at)
    };
    let verdicts: Vec<Option<usize>> = candidates.iter().map(innermost).collect();
    for (outer, inner) in verdicts.iter().enumerate().filter_map(|(at, it)| Some((at, (*it)?))) {
        if let Ok([outer, inner]) = candidates.get_disjoint_mut([outer, inner]) {
            inner.severity = inner.severity.max(outer.severity);
        }
    }
    name_servers(input, &causes, &mut candidates);
    candidates.into_iter().zip(verdicts).filter(|(_, cause)| cause.is_none()).map(|(it, _)| it).collect()
}

/// An inner exception such as `ConnectException` names no server, but the driver's exception around it does, known or not.
fn name_servers(input: &Input<'_>, causes: &Causes<'_>, candidates: &mut [Candidate]) {
    if causes.is_empty() {
        return;
    }
    for outer in &input.messages {
        let Some(server) = server_of_exception(outer.statement.text) else { continue };
        let (source, line) = place(outer);
        let mut below = causes.range((source, line + 1)..(source, line.saturating_add(MAX_TRACE_LINES)));
        let Some((_, (_, at))) = below.next().filter(|(_, (inner, _))| is_same_log(inner, outer)) else { continue };
        if let Some(reading) = candidates.get_mut(*at).and_then(|cause| cause.reading.as_mut()) {
            reading.chain.target.server = Some(server);
        }
    }
}

fn place(message: &Message<'_>) -> (SourceId, u32) {
    (message.statement.span.source, message.statement.span.line)
}

fn is_same_log(one: &Message<'_>, other: &Message<'_>) -> bool {
    one.origin == other.origin && one.statement.object == other.statement.object
}
