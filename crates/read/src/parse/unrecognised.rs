//! Lines that no format recognises. They are always shown, with what was expected.

use porthole_base::i18n::Phrase;
use porthole_base::phrase;
use porthole_base::span::Span;

use crate::ingest::window::Lookahead;
use crate::parse::format::{Context, MatchCertainty, Part};
use crate::parse::issue::Issue;
use crate::parse::issue::damage::{damaged_row, resembles_row, shows_failure, unused_failure};
use crate::parse::objects::yaml_comments::is_filler;
use crate::parse::talk::{is_complaint, is_written_by_person};

/// How many lines of a part are reported one by one.
const MAX_ISSUES: usize = 5;
/// A complaint names its problem within this many lines.
const MAX_COMPLAINT_LINES: u32 = 3;

/// The resource of an unrecognised part that a person has written, and of one that says that something does not work.
pub const PROSE: &str = "prose";
pub const COMPLAINT: &str = "complaint";

/// Adjacent lines that no format recognises.
#[derive(Clone, Debug)]
pub(crate) struct Unrecognised {
    lines: (u32, u32),
    count: u32,
    first: Vec<Span>,
    foreign: Option<String>,
    only_comments: bool,
    /// `PROSE` or `COMPLAINT`, while a person has written all its lines.
    writing: Option<&'static str>,
    /// The first line that may hide a fault.
    failure: Option<Issue>,
    /// Whether the next line is directly below a table.
    pub(super) follows_table: bool,
    skimmed: bool,
}

impl Unrecognised {
    pub(crate) fn new(context: &Context) -> Self {
        Self {
            lines: (0, 0),
            count: 0,
            first: Vec::new(),
            foreign: context.asked.foreign_program().map(str::to_owned),
            only_comments: true,
            writing: context.typed.text.is_empty().then_some(PROSE),
            failure: None,
            follows_table: false,
            skimmed: false,
        }
    }

    /// Adds the first line ahead.
    pub(crate) fn line(&mut self, look: Lookahead<'_>) {
        let span = look.span(0);
        if self.count == 0 {
            self.lines.0 = span.line;
        }
        self.lines.1 = span.line;
        self.count += 1;
        self.only_comments &= is_filler(look.text(0));
        self.writing = self.writing.filter(|_| is_written_by_person(look.text(0)));
        if self.writing.is_some() && self.count <= MAX_COMPLAINT_LINES && is_complaint(look.text(0)) {
            self.writing = Some(COMPLAINT);
        }
        if self.failure.is_none() && self.foreign.is_none() && shows_failure(look.text(0)) {
            self.failure = Some(Issue { span, message: unused_failure() });
        } else if self.failure.is_none() && self.follows_table && resembles_row(look.text(0)) {
            self.failure = Some(Issue { span, message: damaged_row() });
        } else if self.first.len() < MAX_ISSUES {
            self.first.push(span);
        }
    }

    /// Notes that some of its lines were only skimmed.
    pub(crate) fn note_skimmed(&mut self) {
        self.skimmed = true;
    }

    /// Whether all its lines could be comments above a YAML object.
    pub(crate) fn is_only_comments(&self) -> bool {
        self.only_comments
    }

    /// The part with its lines; `command` is the one above it.
    pub(crate) fn close(self, command: Option<&str>) -> ((u32, u32), Part) {
        let message = match (&self.foreign, command) {
            (Some(tool), _) => phrase!(
                "Skipped: this is output from `{tool}`, not kubectl.",
                "这是 `{tool}` 的输出，不是 kubectl 的输出，因此没有读取。",
                tool = tool,
            ),
            (None, Some(command)) => {
                phrase!("This part of the `{command}` output was not recognised.", "未能识别 `{command}` 的这部分输出。", command = command)
            }
            (None, None) => not_recognised(),
        };
        let issues =
            self.failure.into_iter().chain(self.first.iter().map(|span| Issue { span: *span, message: message.clone() })).collect();
        let taken_for = match &self.foreign {
            Some(tool) => phrase!("output from {tool}, not kubectl", "{tool} 的输出，不是 kubectl 的输出", tool = tool),
            None if self.skimmed => phrase!(
                "{n} ‹line|lines› not recognised, searched only for kubectl output and errors",
                "{n} 行未能识别，只在其中查找了 kubectl 输出和错误",
                n = self.count
            ),
            None => phrase!("{n} ‹line|lines› not recognised", "{n} 行未能识别", n = self.count),
        };
        (self.lines, Part { resource: self.writing.map(str::to_owned), ..empty_part(taken_for, issues) })
    }
}

/// The message for lines without a known command.
pub fn not_recognised() -> Phrase {
    phrase!(
        "Not recognised. If this is kubectl output, include the table header or the whole output of `kubectl describe`.",
        "未能识别。如果这是 kubectl 的输出，请连同表头一起粘贴，或粘贴 `kubectl describe` 的完整输出。",
    )
}

/// A part without records.
pub(crate) fn empty_part(taken_for: Phrase, issues: Vec<Issue>) -> Part {
    Part { certainty: MatchCertainty::Guessed, issues, ..Part::new("unknown", 0, taken_for) }
}
