//! An unrecognised error at the end of a typed command. The user pasted it to ask about it, so it is an incident if nothing else is.

use porthole_base::strings::truncate;
use porthole_catalogue::Meaning;
use porthole_catalogue::chain::Chain;
use porthole_catalogue::entries::entry;
use porthole_catalogue::level::Level;
use porthole_catalogue::schema::Speaker;
use porthole_model::cluster::Cluster;

use crate::candidate::Candidate;
use crate::collect::from_messages;
use crate::read::innermost_error::headline;
use crate::read::{Input, Message};

/// Longest error in a title.
const MAX_TITLE_CHARS: usize = 160;

/// The candidate for the last message, unless another candidate is an alarm or quotes it.
pub(super) fn candidate(input: &Input<'_>, others: &[Candidate]) -> Option<Candidate> {
    let (at, message) = input.messages.iter().enumerate().next_back()?;
    let is_unknown_error = message.chain.is_none() && message.is_open() && message.statement.level >= Level::Error;
    let is_answered = others.iter().any(|it| it.is_alarm() || it.messages.contains(&at));
    if !is_unknown_error || is_answered || !ends_last_command(input.cluster, message) {
        return None;
    }
    let error = truncate(headline(&message.statement.text.replace("\\\"", "\"")).trim().trim_end_matches('.'), MAX_TITLE_CHARS);
    let chain = Chain::of(Meaning { entry: entry("command-ends-in-error")?, slots: vec![("said", error)] });
    Some(from_messages::candidate(input, at, message, chain))
}

fn ends_last_command(cluster: &Cluster, message: &Message<'_>) -> bool {
    let Some(origin) = message.origin.filter(|it| !it.command.is_empty() && !it.collected) else { return false };
    let line = message.statement.span;
    matches!(message.speaker, Some(Speaker::Tool | Speaker::Installer))
        && cluster
            .provenance
            .origins_after(line)
            .all(|later| (later.start.source, later.command_line) == (line.source, origin.command_line))
        && cluster.observations.series(line).is_none_or(|series| series.lines_after == 0)
}
