//! Where the lines of a text came from, and when: the command above them and the file around them.

use std::collections::BTreeSet;

use porthole_base::command_line::CommandLine;
use porthole_base::i18n::Text;
use porthole_base::shell_kind::Shell;
use porthole_base::span::{SourceId, Span};
use porthole_base::text;
use porthole_base::time::Stamp;

use crate::timing::Timing;

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Provenance {
    /// Sorted by start.
    pub origins: Vec<Origin>,
    pub timing: Timing,
}

/// The command or file that produced the lines from `start` up to the next origin.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Origin {
    pub start: Span,
    /// `command`, parsed.
    pub typed: CommandLine,
    /// The typed command, with secrets masked.
    pub command: String,
    /// The line of the command, which distinguishes two runs of it.
    pub command_line: u32,
    /// The host on which the command ran: the one after `ssh`, else the one in the prompt.
    pub host: Option<String>,
    /// Whether the command is visible, but not which cluster it used.
    pub(crate) lacks_context: bool,
    pub(crate) shell: Shell,
    /// Whether it is the log of a container's previous run.
    pub previous_run: bool,
    /// Whether a collector gathered it, so that nobody chose its lines.
    pub collected: bool,
    /// In a dump, the earliest time at which any of its logs can have been read.
    pub(crate) dump_time: Option<Stamp>,
}

/// How the page begins the name of a paste.
pub const PASTE_NAME: Text = text!("Pasted text", "粘贴的文本");
/// The options with which Porthole's collectors fetch every log. The limit is needed because a single line can have any length, and
/// the times because many programs print none.
pub const COLLECTOR_LOG_OPTIONS: &str = "--timestamps --limit-bytes=1000000";
/// The options with which the plugin lists the other custom kinds. Their objects are large, so it requests smaller pages.
pub const COLLECTOR_LIST_OPTIONS: &str = "--chunk-size=250 --show-managed-fields=false";
/// The further options for the log of a ready container: enough for three stack traces, and nothing that is over.
pub const RECENT_LOG_OPTIONS: [&str; 2] = ["--since=10m", "--tail=100"];

impl Origin {
    /// Whether it is a log that Porthole fetched itself, after it had listed the objects.
    fn is_fetched_log(&self) -> bool {
        self.command.contains(COLLECTOR_LOG_OPTIONS)
    }
}

impl Provenance {
    /// The origin of a line.
    pub fn origin(&self, line: Span) -> Option<&Origin> {
        self.origins.get(self.origin_index(line)?)
    }

    pub fn is_of_previous_run(&self, line: Span) -> bool {
        self.origin(line).is_some_and(|origin| origin.previous_run)
    }

    /// Whether a collector gathered a line, so that nobody chose it.
    pub fn is_collected(&self, line: Span) -> bool {
        self.origin(line).is_some_and(|it| it.collected)
    }

    /// The sources of the texts that one of Porthole's collectors wrote.
    pub fn collections(&self) -> BTreeSet<SourceId> {
        let mut sources = BTreeSet::new();
        for origin in &self.origins {
            if origin.is_fetched_log() && !sources.contains(&origin.start.source) {
                let text = self.timing.text_of(origin.start.source);
                sources.extend((text.start().0..=text.end().0).map(SourceId));
            }
        }
        sources
    }

    /// The origins that follow that of a line in the same text.
    pub fn origins_after(&self, line: Span) -> impl Iterator<Item = &Origin> {
        let from = self.origin_index(line).map_or(self.origins.len(), |at| at + 1);
        self.origins.iter().skip(from).take_while(move |it| self.timing.are_in_one_text(it.start, line))
    }

    fn origin_index(&self, line: Span) -> Option<usize> {
        let at = self.origins.partition_point(|it| (it.start.source, it.start.line) <= (line.source, line.line)).checked_sub(1)?;
        (self.origins.get(at)?.start.source == line.source).then_some(at)
    }
}
