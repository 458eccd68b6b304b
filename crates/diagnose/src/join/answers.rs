//! Joins a cause found in the output of a suggested command, run on the suggested node, to the finding that suggested the command.

use porthole_model::identity::{Basis, is_same_host, node_of_host};
use porthole_model::object_ref::NODE;

use crate::join::Edge;
use crate::prelude::*;
use crate::read::Input;
use crate::result::finding::Place;
use crate::texts::join_answers as texts;

pub(super) fn edges(input: &Input<'_>, candidates: &[Candidate]) -> Vec<Edge> {
    let questions = questions(candidates);
    let mut edges = Vec::new();
    let is_cause = |it: &Candidate| it.rule.is_none() && it.is_alarm() && it.depth == Depth::Cause && !it.is_vague();
    for (cause, candidate) in candidates.iter().enumerate().filter(|(_, it)| is_cause(it)) {
        let Some(origin) = candidate.reading.as_ref().and_then(|it| input.message(it.message)?.origin) else { continue };
        // A journal names its host in every line.
        let of_line = node_of_host(input.cluster, Some(candidate.subject.name.as_str()));
        let host = node_of_host(input.cluster, origin.host.as_deref()).or(of_line);
        let is_answered = |it: &&Question<'_>| {
            it.command.first_call_line().was_run_as(&origin.typed) && host.is_none_or(|host| is_same_host(host, it.node))
        };
        let answered: Vec<&Question<'_>> = questions.iter().filter(is_answered).collect();
        // Without a host, an answer is ambiguous if the command was suggested for several nodes.
        if answered.iter().zip(answered.iter().skip(1)).any(|(one, next)| one.node != next.node) {
            continue;
        }
        edges.extend(answered.iter().map(|it| Edge {
            cause,
            effect: it.candidate,
            because: say!(because, node = it.node),
            basis: Basis::Proved,
        }));
    }
    edges
}

/// A command that a finding with an open cause suggests for a node.
struct Question<'a> {
    candidate: usize,
    node: &'a str,
    command: &'a Command,
}

fn questions(candidates: &[Candidate]) -> Vec<Question<'_>> {
    let is_open = |it: &Candidate| it.is_alarm() && (it.depth <= Depth::Failure || it.confidence < Confidence::Certain);
    let open = candidates.iter().enumerate().filter(|(_, it)| is_open(it));
    let steps = open.flat_map(|(at, it)| it.next.iter().map(move |step| (at, step)));
    let questions = steps.filter_map(|(candidate, step)| match &step.place {
        Place::Node(node) if node != NODE => Some(Question { candidate, node, command: &step.command }),
        _ => None,
    });
    questions.collect()
}
