//! The fix of a finding as a diff of the user's own lines.

use std::collections::BTreeMap;

use porthole_base::span::Span;
use porthole_diagnose::result::finding::Finding;

use crate::line::{Line, Quote};

/// One line and the lines that replace it.
pub struct Hunk {
    pub(crate) before: Line,
    pub after: Vec<String>,
}

impl Hunk {
    /// `app.yaml:14`.
    pub fn place(&self) -> String {
        format!("{}:{}", self.before.source, self.before.number)
    }

    /// The lines with their signs: `-`, `+`, or a space for a line that stays.
    pub fn rows(&self) -> Vec<(char, &str)> {
        let stays = self.after.first() == Some(&self.before.text);
        let added = self.after.iter().skip(usize::from(stays)).map(|it| ('+', it.as_str()));
        std::iter::once((if stays { ' ' } else { '-' }, self.before.text.as_str())).chain(added).collect()
    }
}

/// The changed lines in the order of the text. Empty if any edit cannot be shown, because a part of a fix would mislead.
pub fn hunks(finding: &Finding, quote: Quote<'_>) -> Vec<Hunk> {
    let mut hunks = BTreeMap::new();
    let mut is_complete = true;
    for edit in finding.edits() {
        let hunk = hunks.entry((edit.span.source, edit.span.line)).or_insert_with(|| {
            let before = quote(Span { last: edit.span.line, ..edit.span });
            Hunk { after: vec![before.text.clone()], before }
        });
        // Several edits may change one line, and the field is always on the first line of the result.
        match hunk.after.first().and_then(|line| edit.apply(line)) {
            Some(lines) => hunk.after = lines.into_iter().chain(hunk.after.iter().skip(1).cloned()).collect(),
            None => is_complete = false,
        }
    }
    hunks.into_values().filter(|_| is_complete).collect()
}
