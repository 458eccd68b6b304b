//! Finds what the user chose to give and no format reads. Its words do not matter: it rules out the all-clear, whatever it says.

use std::collections::BTreeSet;

use porthole_base::command_line::CommandLine;
use porthole_base::command_line::effects::is_unrelated_to_health;
use porthole_base::failure::may_be_error;
use porthole_base::span::{SourceId, Span};
use porthole_base::strings::is_name;
use porthole_model::cluster::Cluster;
use porthole_model::unjudged::{Unjudged, UnjudgedKind};
use porthole_read::parse::formats::can_i::REQUESTED_VALUES;
use porthole_read::parse::log::access::Request;
use porthole_read::parse::log::line::Body;
use porthole_read::parse::log::shapes::line;

use crate::Session;
use crate::report::{BlockReport, SourceReport};

/// This many lines of a block are searched for content, and this many are quoted.
const MAX_SEARCHED_LINES: u32 = 20;
const MAX_QUOTED_LINES: usize = 3;
/// Bytes in a caption such as "Production:". A longer line says something of its own.
const MAX_CAPTION_LEN: usize = 32;
/// Their lists of ports explain other faults, but do not show by themselves that the right port is open.
const PORT_LISTERS: [&str; 3] = ["ss", "netstat", "lsof"];
/// These names do not identify an output.
const VAGUE_PROGRAMS: [&str; 5] = ["kubectl", "for", "while", "echo", "date"];
/// This many lines at the end of a log are searched for a success.
const MAX_LOG_LINES: u32 = 300;
const SUCCESS_WORDS: &str = "accepted accepting complete completed connected done finished listening ok processed ready running \
    sent served serving started succeeded success successful successfully synced";

impl Session {
    pub(super) fn unjudged(&self, sources: &[SourceReport], cluster: &Cluster) -> Vec<Unjudged> {
        // Nobody has chosen the files of a bundle, or the sections of a collector's report.
        let collected: BTreeSet<SourceId> = cluster
            .provenance
            .origins
            .iter()
            .filter(|origin| origin.collected && origin.command.is_empty())
            .map(|origin| origin.start.source)
            .collect();
        let numbered = || (self.first..).map(SourceId).zip(sources);
        let bundles: BTreeSet<&str> =
            numbered().filter(|(id, _)| collected.contains(id)).filter_map(|(_, source)| folder_of(source)).collect();
        let is_chosen = |folder: &str| !bundles.contains(folder) && !self.repositories.contains(folder);

        let (mut all, mut log) = (Vec::new(), None);
        let mut has_unread_file = self.has_inherited_file || self.folders_with_documents.iter().any(|folder| is_chosen(folder));
        for (id, source) in numbered().filter(|(_, source)| folder_of(source).is_none_or(is_chosen)) {
            let is_notice = source.stop_notice().is_some() || source.name.ends_with('/');
            has_unread_file |= !is_notice && self.source(id.0).is_some_and(|own| own.problem.is_some());
            // After a fault, the test of the repair judges the logs. A shared text has only the lines that are quoted.
            if log.is_none() && cluster.history.earlier.is_empty() && cluster.observations.remarks.sender_requests.is_none() {
                log = source.blocks.iter().find_map(|block| self.log_without_success(cluster, id, block));
            }
            for block in source.blocks.iter().filter(|block| is_unread(block)) {
                let start = Span { source: id, line: block.lines.0, last: block.lines.0, ..Span::default() };
                let is_collected = || cluster.provenance.origin(start).map_or(collected.contains(&id), |origin| origin.collected);
                if !block.command.as_deref().map_or_else(is_collected, is_unrelated_to_health) {
                    all.extend(self.unjudged_block(block, start));
                }
            }
        }
        all.splice(..0, log);
        let of_file = has_unread_file.then_some(UnjudgedKind::File);
        let without_lines = |kind| Unjudged { kind, lines: Vec::new() };
        all.splice(..0, of_file.map(without_lines));
        all.splice(..0, cluster.observations.remarks.unjudged.clone().map(without_lines));
        all
    }

    /// A log that the user chose, if none of its last lines is a successful request or has a word for success.
    fn log_without_success(&self, cluster: &Cluster, source: SourceId, block: &BlockReport) -> Option<Unjudged> {
        let (first, last) = block.lines;
        let start = Span { source, line: first, last: first, ..Span::default() };
        let origin = cluster.provenance.origin(start).filter(|_| block.format == "log")?;
        // A listing prints no log, so one that follows it was copied from elsewhere. A search shows only what the user looked for.
        let is_log = origin.typed.verb == "logs" || (origin.typed.is_read() && first > origin.command_line + 1);
        if !is_log || origin.collected || origin.previous_run || !origin.typed.pipes.is_empty() || self.source(source.0)?.text.is_none() {
            return None;
        }
        let texts = self.lines(source.0, first.max(last.saturating_sub(MAX_LOG_LINES)), last + 1);
        let lines = (first..=last).take(MAX_QUOTED_LINES).map(|line| Span { line, last: line, ..start });
        (!texts.iter().any(|text| shows_success(text))).then(|| Unjudged { kind: UnjudgedKind::Log, lines: lines.collect() })
    }

    /// `None` if its lines only frame other outputs.
    fn unjudged_block(&self, block: &BlockReport, start: Span) -> Option<Unjudged> {
        let (first, last) = block.lines;
        let mut lines = Vec::new();
        // A text that was too large to keep would be read again for each block.
        if self.source(start.source.0).is_some_and(|source| source.text.is_some()) {
            let texts = self.lines(start.source.0, first, last.min(first + MAX_SEARCHED_LINES) + 1);
            let content = (first..).zip(texts).filter(|(line, text)| !is_frame(text.trim(), *line == last));
            lines.extend(content.take(MAX_QUOTED_LINES).map(|(line, _)| Span { line, last: line, ..start }));
            if lines.is_empty() && last - first <= MAX_SEARCHED_LINES {
                return None;
            }
        }
        if lines.is_empty() {
            lines.push(start);
        }
        let command = block.command.as_deref().map(CommandLine::parse);
        let program =
            command.as_ref().map(CommandLine::inner_program).filter(|program| is_name(program) && !VAGUE_PROGRAMS.contains(program));
        Some(Unjudged { kind: program.map_or(UnjudgedKind::Text, |program| UnjudgedKind::Output(program.to_owned())), lines })
    }
}

fn is_unread(block: &BlockReport) -> bool {
    let lists_ports = |command: &str| PORT_LISTERS.contains(&CommandLine::parse(command).inner_program());
    match block.format.as_str() {
        "table" => block.rows == 0 && block.taken_for == REQUESTED_VALUES.phrase(),
        "health" => block.rows == 0 && block.command.as_deref().is_some_and(lists_ports),
        format => format == "unknown",
    }
}

fn shows_success(text: &str) -> bool {
    if let Some(request) = Request::read(text, line(text).map_or(Body::Plain, |shaped| shaped.body)).filter(|request| request.status > 0) {
        return request.status < 400;
    }
    let is_success = |word: &str| SUCCESS_WORDS.split_ascii_whitespace().any(|known| known.eq_ignore_ascii_case(word));
    let is_negation = |word: &str| ["not", "never"].iter().any(|known| known.eq_ignore_ascii_case(word));
    let words = || text.split(|letter: char| !letter.is_ascii_alphabetic());
    words().any(is_success) && !words().any(is_negation) && !may_be_error(text)
}

/// The folder or archive that the user gave.
fn folder_of(source: &SourceReport) -> Option<&str> {
    Some(source.name.split_once('/')?.0)
}

/// Whether a line is a separator, an empty prompt, or the caption of the next output.
fn is_frame(line: &str, is_last: bool) -> bool {
    let is_prompt = line.strip_suffix(" exit").unwrap_or(line).ends_with(['#', '$']);
    let is_caption = is_last && line.len() <= MAX_CAPTION_LEN && line.ends_with([':', '：']);
    !line.contains(char::is_alphanumeric) || is_prompt || is_caption
}
