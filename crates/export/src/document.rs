//! A format-independent report: a sequence of blocks in one language.

use porthole_diagnose::result::finding::Severity;

/// One block.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Block {
    /// The first line: what cluster this is.
    Title(String),
    /// Begins an incident or a section.
    Heading {
        /// The severity of the incident; `None` for a section.
        severity: Option<Severity>,
        text: String,
    },
    /// A small heading inside a section.
    Label(String),
    /// What a finding says, with its rule and confidence.
    Statement {
        severity: Severity,
        /// One line; empty if the heading above says it.
        text: String,
        /// Rule and confidence.
        tag: String,
    },
    /// Running text.
    Paragraph(String),
    /// An entry of a list.
    Item {
        /// 0 for the list itself, 1 for a list inside it.
        depth: usize,
        text: String,
    },
    /// Lines of the user's text that prove the statement above.
    Quotes(Vec<Quotation>),
    /// Commands to run, in order.
    Commands(Vec<Command>),
}

/// A quoted line.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Quotation {
    /// `pods.txt:14`.
    pub place: String,
    /// The line. A diff has signed lines instead, each with a line break at its end.
    pub text: String,
    /// What it shows.
    pub note: String,
}

impl Quotation {
    /// Whether it is a diff. A quoted line never contains a line break.
    pub(super) fn is_diff(&self) -> bool {
        self.text.ends_with('\n')
    }
}

/// A command.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Command {
    /// The node to run it on; `None` for kubectl.
    pub node: Option<String>,
    /// The command line.
    pub command: String,
    /// What it shows or does.
    pub purpose: String,
}
