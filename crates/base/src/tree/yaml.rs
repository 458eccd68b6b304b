//! A tolerant parser for YAML as kubectl prints it and as people write it: a whole document, a list item, or any range of lines.
//!
//! Not a YAML crate, because values need source positions, and a fragment or a document with a bad line must still be parsed.
//!
//! Common mistakes get their likely meaning: `key: a: b` has the value `a: b`, and `{{ x }}` is a string. Aliases and merge keys are
//! expanded, within a bound. Tags are dropped.

mod alias;
mod block;
mod document;
mod flow;
mod lines;
mod literal;
mod merge;
mod parser;
mod plain;
mod quoted;
mod scan;

use crate::tree::node::Tree;
use crate::tree::yaml::parser::Parser;

/// Deeper containers are skipped, so that a paste cannot overflow the stack. No API object is nested this deeply.
const MAX_DEPTH: usize = 64;

/// Maximum number of unparsed lines whose offsets are recorded. The rest are only counted.
const MAX_UNREAD_LINES: usize = 20;

/// The lines that could not be parsed.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Outcome {
    /// The offsets of the first such lines. An unclosed quote or bracket is reported on its opening line.
    pub unread: Vec<usize>,
    /// Their total number.
    pub unread_lines: usize,
}

/// Replaces `tree` by a document or a fragment of one. `line` is the number of newlines before `text`.
///
/// Never fails: a bad line is recorded and skipped. If the text starts in the middle of a document, the root is a map, and a value whose
/// key was cut off has an empty key.
pub fn read(text: &str, line: usize, tree: &mut Tree) -> Outcome {
    tree.clear();
    let mut parser = Parser::new(text, line, tree);
    parser.document();
    let outcome = parser.outcome;
    merge::expand(text, tree);
    outcome
}
