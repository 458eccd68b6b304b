//! Finds what the user chose to give and no format reads. Its words do not matter: it rules out the all-clear, whatever it says.

use std::collections::BTreeSet;

use crate::base::command_line::CommandLine;
use crate::base::command_line::effects::is_unrelated_to_health;
use crate::base::span::{SourceId, Span};
use crate::model::cluster::Cluster;
use crate::model::unjudged::{Unjudged, UnjudgedKind};
use crate::parse::cell::is_name;
use crate::parse::formats::can_i::REQUESTED_VALUES;
use crate::report::{BlockReport, SourceReport};
use crate::session::Session;

/// This many lines of a block are searched for content, and this many are quoted.
const MAX_SEARCHED_LINES: u32 = 20;
const MAX_QUOTED_LINES: usize = 3;
/// Bytes in a caption such as "Production:". A longer line says something of its own.
const MAX_CAPTION_LEN: usize = 32;

impl Session {
    pub(super) fn unjudged(&self, sources: &[SourceReport], cluster: &Cluster) -> Vec<Unjudged> {
        let provenance = &cluster.provenance;
        // Nobody has chosen the files of a bundle, or the sections of a collector's report.
        let collected: BTreeSet<SourceId> = provenance
            .origins
            .iter()
            .filter(|origin| origin.collected && origin.command.is_empty())
            .map(|origin| origin.start.source)
            .collect();
        let numbered = || (self.first..).map(SourceId).zip(sources);
        let bundles: BTreeSet<&str> =
            numbered().filter(|(id, _)| collected.contains(id)).filter_map(|(_, source)| folder_of(source)).collect();
        let is_chosen = |folder: &str| !bundles.contains(folder) && !self.repositories.contains(folder);

        let mut all = Vec::new();
        let mut has_unread_file = self.has_inherited_file || self.folders_with_documents.iter().any(|folder| is_chosen(folder));
        for (id, source) in numbered().filter(|(_, source)| folder_of(source).is_none_or(is_chosen)) {
            let is_notice = source.stop_notice().is_some() || source.name.ends_with('/');
            has_unread_file |= !is_notice && self.source(id.0).is_some_and(|own| own.problem.is_some());
            for block in source.blocks.iter().filter(|block| is_unread(block)) {
                let start = Span { source: id, line: block.lines.0, last: block.lines.0, ..Span::default() };
                let is_collected = || provenance.origin(start).map_or(collected.contains(&id), |origin| origin.collected);
                if !block.command.as_deref().map_or_else(is_collected, is_unrelated_to_health) {
                    all.extend(self.unjudged_block(block, start));
                }
            }
        }
        let of_file = has_unread_file.then_some(UnjudgedKind::File);
        let without_lines = |kind| Unjudged { kind, lines: Vec::new() };
        all.splice(..0, of_file.map(without_lines));
        all.splice(..0, provenance.remarks.unjudged.clone().map(without_lines));
        all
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
        let program = command.as_ref().map(CommandLine::inner_program).filter(|program| is_name(program) && *program != "kubectl");
        Some(Unjudged { kind: program.map_or(UnjudgedKind::Text, |program| UnjudgedKind::Output(program.to_owned())), lines })
    }
}

fn is_unread(block: &BlockReport) -> bool {
    block.format == "unknown" || block.taken_for == REQUESTED_VALUES.phrase()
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
