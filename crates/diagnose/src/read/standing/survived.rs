//! An error after which a program went on working does not explain why that program exited later.

use std::collections::BTreeMap;

use porthole_base::span::Span;
use porthole_catalogue::chain::Chain;
use porthole_catalogue::entry::Harm;
use porthole_catalogue::level::Level;
use porthole_catalogue::schema::{Role, Tag};
use porthole_model::cluster::Cluster;
use porthole_model::observations::Series;

use crate::read::standing::{MIN_REPEATS, Resolution, Standing};
use crate::read::{Message, Record};

/// A program that stops because of an error logs a line or two about its shutdown first.
const MIN_LINES_OF_WORK: u32 = 2;
const MIN_SECS_OF_WORK: i64 = 60;
/// Without times, more lines are needed to tell work from a shutdown.
const MIN_UNDATED_LINES_OF_WORK: u32 = 10;
/// They put their name before an error.
const FILE_UTILITIES: [&str; 12] = ["cat", "chmod", "chown", "cp", "find", "grep", "ls", "mkdir", "mv", "rm", "sed", "tar"];

pub(in crate::read) fn resolve(cluster: &Cluster, messages: &mut [Message<'_>]) {
    resolve_in_scripts(messages);
    let mut exits: BTreeMap<Span, &Series> = BTreeMap::new();
    for message in messages.iter().filter(|message| states_exit(message)) {
        exits.extend(place_of(cluster, message).filter(|(_, series)| series.progress_after < MIN_LINES_OF_WORK));
    }
    if exits.is_empty() {
        return;
    }
    for message in messages.iter_mut().filter(|message| message.is_open() && is_immediate(message) && !states_exit(message)) {
        if let Some((log, series)) = place_of(cluster, message)
            && exits.get(&log).is_some_and(|exit| has_worked_between(series, exit))
        {
            message.standing = Standing::Resolved(Resolution::Background);
        }
    }
}

/// A script goes on after one of its lines has failed. That line does not explain a specific fault which the script has reported before,
/// or reports much later.
fn resolve_in_scripts(messages: &mut [Message<'_>]) {
    let run_of = |message: &Message<'_>| message.origin.map(|origin| (origin.start.source, origin.command_line));
    let mut faults: BTreeMap<_, Span> = BTreeMap::new();
    for message in messages.iter().filter(|message| message.is_open() && is_specific(message) && !is_of_shell(message)) {
        faults.insert(run_of(message), message.statement.span);
    }
    for message in messages.iter_mut().filter(|message| message.is_open() && is_of_shell(message)) {
        let (Some(fault), own) = (faults.get(&run_of(message)), message.statement.span) else { continue };
        let may_be_reason = (own.line..=own.last.saturating_add(MIN_LINES_OF_WORK)).contains(&fault.line);
        if fault.source == own.source && !may_be_reason {
            message.standing = Standing::Resolved(Resolution::Background);
        }
    }
}

fn is_specific(message: &Message<'_>) -> bool {
    let Some(chain) = &message.chain else { return false };
    chain.outer.entry.is_about_cluster() && chain.outer.entry.role() != Role::Outcome && chain.harm() == Harm::Critical
}

/// Whether the shell or a file utility has printed the message, outside a container.
fn is_of_shell(message: &Message<'_>) -> bool {
    let text = message.statement.text;
    let is_of_utility = text.split_once(": ").is_some_and(|(program, _)| FILE_UTILITIES.contains(&program));
    text.contains(".sh: line ") || (is_of_utility && message.statement.object.is_none())
}

/// The log that a message is in, and its course there.
fn place_of<'a>(cluster: &'a Cluster, message: &Message<'_>) -> Option<(Span, &'a Series)> {
    let Record::Log(fact) = message.record else { return None };
    Some((cluster.log_around(fact.last_span)?.span, cluster.observations.series(fact.span)?))
}

fn states_exit(message: &Message<'_>) -> bool {
    let is_final = |chain: &Chain| matches!(chain.outer.entry.role(), Role::Outcome | Role::Wrapper) && chain.harm() == Harm::Critical;
    message.statement.level == Level::Fatal || message.chain.as_ref().is_some_and(is_final)
}

/// Whether the error would have stopped the program at once. A failing call or a broken part of the cluster makes it wait instead.
fn is_immediate(message: &Message<'_>) -> bool {
    let may_cause_wait = message
        .chain
        .as_ref()
        .is_some_and(|chain| chain.has_tag(Tag::Unreachable) || chain.has_tag(Tag::CalleeFailed) || chain.outer.entry.is_about_cluster());
    !may_cause_wait && message.statement.count < MIN_REPEATS
}

fn has_worked_between(error: &Series, exit: &Series) -> bool {
    let lines = error.progress_after.saturating_sub(exit.progress_after);
    match error.silent_secs.zip(exit.silent_secs) {
        Some((since_error, since_exit)) => lines >= MIN_LINES_OF_WORK && since_error - since_exit >= MIN_SECS_OF_WORK,
        None => lines >= MIN_UNDATED_LINES_OF_WORK,
    }
}
