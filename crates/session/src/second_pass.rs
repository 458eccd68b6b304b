//! Finds known messages that the formats have missed in a small paste: in a line that gave no statement, or wrapped over several lines.

use std::collections::BTreeSet;

use porthole_base::span::{Seen, SourceId, Span};
use porthole_catalogue::distinct_fault;
use porthole_catalogue::level::Level;
use porthole_diagnose::result::diagnosis::Diagnosis;
use porthole_diagnose::result::finding::Severity;
use porthole_diagnose::result::verdict::Verdict;
use porthole_model::cluster::Cluster;
use porthole_model::statement::statements;
use porthole_read::ingest::sources::lines_of;
use porthole_read::parse::formats::installer::is_failed_task;
use porthole_read::parse::log::said::{message_of_line, truncate};
use porthole_read::parse::log::shapes::line as log_line;

use crate::Session;
use crate::report::SourceReport;

/// In a longer text, nobody chose each line.
const MAX_LINES: u32 = 40;
const MAX_BYTES: u64 = 16_000;
const MAX_SOURCES: usize = 4;
const MAX_JOINED_LINES: usize = 8;
/// No window or chat wraps at fewer characters.
const MIN_WIDTH: usize = 50;

impl Session {
    /// The missed messages, masked. Single lines are tried only if the diagnosis has found neither a cause nor health.
    pub(super) fn missed_messages(&self, sources: &[SourceReport], cluster: &Cluster, diagnosis: &Diagnosis) -> Vec<Seen<String>> {
        let is_small =
            self.sources.len() <= MAX_SOURCES && self.sources.iter().all(|source| source.lines <= MAX_LINES && source.bytes <= MAX_BYTES);
        // Beside healthy objects, an unread record that mentions an error is quoted as unjudged, and not taken for a fault.
        if !is_small || Verdict::from_diagnosis(diagnosis) == Verdict::Healthy || !diagnosis.unjudged.is_empty() {
            return Vec::new();
        }
        // A message that a newer output has replaced was not missed.
        let statements: Vec<_> = cluster.states().flat_map(statements).collect();
        let has_cause = diagnosis.incidents.iter().any(|incident| diagnosis.causes.contains(&incident.root));
        let mut known: BTreeSet<&str> = statements.iter().filter_map(|statement| distinct_fault(statement.text)).collect();
        let quoted =
            diagnosis.findings.iter().filter(|finding| finding.severity > Severity::Info).flat_map(|finding| finding.evidence.iter());
        let used: Vec<Span> = statements
            .iter()
            .map(|statement| statement.span)
            .chain(quoted.map(|line| line.span))
            .chain(cluster.messages.iter().map(|message| message.span))
            .collect();
        let mut missed = Vec::new();
        for (number, report) in (self.first..).zip(sources) {
            let lines = self.output_lines(number, report);
            for paragraph in lines.chunk_by(is_continued).filter(|lines| (2..=MAX_JOINED_LINES).contains(&lines.len())) {
                let is_new = |id: &str| paragraph.iter().all(|line| distinct_fault(&line.value) != Some(id));
                let mut wholes = [" ", ""].into_iter().filter_map(|gap| joined(paragraph, gap));
                missed.extend(wholes.find(|whole| distinct_fault(&whole.value).is_some_and(|id| is_new(id) && known.insert(id))));
            }
            for line in lines
                .into_iter()
                .filter(|line| !has_cause && !used.iter().any(|span| span.has_line(line.span)) && !was_dismissed(&line.value))
            {
                missed.extend(distinct_fault(&line.value).filter(|id| known.insert(id)).map(|_| line));
            }
        }
        missed.iter().map(without_log_prefix).collect()
    }

    /// The lines of a text without commands, and without manifests and ConfigMaps, whose values may quote any error. Health
    /// checks are left to their rules, which know when a failure is harmless.
    fn output_lines(&self, number: u32, report: &SourceReport) -> Vec<Seen<String>> {
        let Some(text) = self.source(number).and_then(|source| source.text.as_deref()) else { return Vec::new() };
        let blocks = report.blocks.iter().filter(|block| {
            !matches!(block.format.as_str(), "objects" | "yaml" | "json" | "health")
                && !matches!(block.resource.as_deref(), Some("configmaps" | "componentstatuses"))
        });
        let mut all = Vec::new();
        for ((line, (start, raw)), masked) in (1..).zip(lines_of(text, 0, 1, 1, MAX_LINES + 1)).zip(self.lines(number, 1, MAX_LINES + 1)) {
            let [start, end] = [start, start + raw.len()].map(|offset| u32::try_from(offset).unwrap_or_default());
            if blocks.clone().any(|block| (block.lines.0..=block.lines.1).contains(&line)) {
                all.push(Seen::new(masked, Span { source: SourceId(number), line, last: line, start, end }));
            }
        }
        all
    }
}

/// The formats read every failed task and every line that is logged as an error, so they have left this one out on purpose.
fn was_dismissed(line: &str) -> bool {
    is_failed_task(line) || log_line(line).is_some_and(|record| record.level >= Level::Error)
}

/// Whether the next line can be the rest of a line: that one was full, and this one begins no record or row of its own.
fn is_continued(line: &Seen<String>, next: &Seen<String>) -> bool {
    let Some(word) = next.value.split_whitespace().next() else { return false };
    let is_record = next.value.trim().contains("  ")
        || matches!(word, "Warning" | "Normal")
        || log_line(&next.value).is_some_and(|record| record.weight > 1 || !record.time.is_empty());
    next.span.line == line.span.line + 1 && line.value.len() + 1 + word.len() >= MIN_WIDTH.max(next.value.len()) && !is_record
}

fn joined(lines: &[Seen<String>], gap: &str) -> Option<Seen<String>> {
    let text = lines.iter().map(|line| line.value.trim()).collect::<Vec<_>>().join(gap);
    Some(Seen::new(text, lines.first()?.span.to(lines.last()?.span)))
}

fn without_log_prefix(line: &Seen<String>) -> Seen<String> {
    let mut buffer = String::new();
    let message =
        log_line(&line.value).map(|record| message_of_line(&record, &mut buffer)).filter(|message| distinct_fault(message).is_some());
    Seen::new(message.unwrap_or(truncate(line.value.trim())).to_owned(), line.span)
}
