//! The answer to a typed command: what kubectl would print, and what is to be said beside it.

use crate::base::i18n::Phrase;

/// Lines of a pasted text.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub struct Lines {
    /// Which text.
    pub text: u32,
    /// The first line, 1-based.
    pub from: u32,
    /// The last one.
    pub to: u32,
}

impl Lines {
    /// Whether a line of that text is among them.
    pub fn has(self, text: u32, line: u32) -> bool {
        self.text == text && (self.from..=self.to).contains(&line)
    }
}

/// A printed line.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Line {
    /// Its text.
    pub text: String,
    /// Where the pasted texts say it.
    pub at: Option<Lines>,
}

/// How a command went.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Outcome {
    /// It printed what was asked for.
    #[default]
    Shown,
    /// kubectl reports an error.
    Failed,
    /// The pasted outputs do not hold it.
    Missing,
    /// It is no command for a drill.
    Refused,
}

/// See the module.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Answer {
    /// What is printed.
    pub lines: Vec<Line>,
    /// What kubectl would not say; empty if there is nothing to add.
    pub note: Phrase,
    /// How it went.
    pub outcome: Outcome,
}

impl Answer {
    /// An error in kubectl's words.
    pub fn failed(said: &str) -> Self {
        let lines = said.lines().map(|text| Line { text: text.to_owned(), at: None }).collect();
        Self { lines, outcome: Outcome::Failed, ..Self::default() }
    }

    /// What the pasted outputs do not hold.
    pub fn missing(note: Phrase) -> Self {
        Self { note, outcome: Outcome::Missing, ..Self::default() }
    }

    /// What a drill does not do.
    pub fn refused(note: Phrase) -> Self {
        Self { note, outcome: Outcome::Refused, ..Self::default() }
    }

    /// What is printed, as one text.
    pub fn text(&self) -> String {
        self.lines.iter().flat_map(|line| [line.text.as_str(), "\n"]).collect()
    }
}
