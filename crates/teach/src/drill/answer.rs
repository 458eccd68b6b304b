//! The answer to a typed command: kubectl's output, and a note from the drill.

use porthole_base::i18n::Phrase;

/// A range of lines in a pasted text.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct Lines {
    /// Index of the text.
    pub text: u32,
    /// The first line, 1-based.
    pub from: u32,
    /// The last line, inclusive.
    pub to: u32,
}

impl Lines {
    /// Whether the range contains `line` of `text`.
    pub(crate) fn has(self, text: u32, line: u32) -> bool {
        self.text == text && (self.from..=self.to).contains(&line)
    }
}

/// A line of output.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Line {
    pub text: String,
    /// The pasted lines that it was derived from.
    pub at: Option<Lines>,
}

/// The result of a command.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Outcome {
    /// The command succeeded.
    #[default]
    Shown,
    /// kubectl reports an error.
    Failed,
    /// The pasted outputs do not contain the answer.
    Missing,
    /// Drills do not support the command.
    Refused,
}

/// The output of a command and its outcome.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Answer {
    pub(crate) lines: Vec<Line>,
    /// A remark from the drill, not from kubectl; may be empty.
    pub note: Phrase,
    pub outcome: Outcome,
}

impl Answer {
    /// A failed command, with kubectl's error message.
    pub(crate) fn failed(message: &str) -> Self {
        let lines = message.lines().map(|text| Line { text: text.to_owned(), at: None }).collect();
        Self { lines, outcome: Outcome::Failed, ..Self::default() }
    }

    /// A command that drills do not support.
    pub(crate) fn refused(note: Phrase) -> Self {
        Self { note, outcome: Outcome::Refused, ..Self::default() }
    }

    /// The output as one string, with a newline after each line.
    pub fn text(&self) -> String {
        self.lines.iter().flat_map(|line| [line.text.as_str(), "\n"]).collect()
    }
}
