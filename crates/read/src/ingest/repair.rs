//! Undoes what a terminal, a mail program or a chat did to a copy, before any format reads it.
//!
//! The repaired text replaces the decoded one, so quotes, links and the search for secrets all see whole lines. Lines keep their
//! numbers: a line that was joined to the one above leaves a [`FILLER`] in its place, which the window skips.
//! Only two repairs add lines: a second pane goes to the end of the text, and an object on one line is spread out.

mod columns;
mod fields;
mod indentation;
mod panes;
mod section;
mod squeezed;
mod width;
mod wrapped;

use std::borrow::Cow;

use porthole_base::scan;

use crate::ingest::clean::indent;
use crate::ingest::repair::section::{Form, next_section};
use crate::ingest::viewer_prefix::ViewerPrefix;

/// Replaces a line that was removed. It is white space, so JSON can still be read without splitting it into lines.
pub(crate) const FILLER: &str = "\t \t \t";
/// Ends a line of YAML whose indentation was guessed, so that the parser can report that.
pub(crate) const GUESSED: &str = " \t \t";

/// A line of the copy.
struct Line<'t> {
    /// The prefix that a viewer or a quotation added.
    margin: &'t str,
    text: Cow<'t, str>,
    is_removed: bool,
}

impl<'t> Line<'t> {
    fn new(whole: &'t str, frame: &ViewerPrefix) -> Self {
        let inner = Some(frame.strip(whole)).filter(|inner| inner.len() == whole.len() || whole.ends_with(inner)).unwrap_or(whole);
        let mut text = inner;
        while let Some(rest) = text.strip_prefix('>').filter(|_| frame.quoted) {
            text = rest.strip_prefix(' ').unwrap_or(rest);
        }
        if frame.indent > 0 {
            text = text.get(indent(text).min(frame.indent)..).unwrap_or(text);
        }
        Self { margin: whole.get(..whole.len() - text.len()).unwrap_or_default(), text: text.into(), is_removed: false }
    }

    fn is_blank(&self) -> bool {
        // A line with a carriage return overwrites itself, as the section markers of GitLab do. It continues no other line.
        let text = self.text.trim_ascii_end();
        text.is_empty() || memchr::memchr(b'\r', text.as_bytes()).is_some()
    }

    fn is_changed(&self) -> bool {
        self.is_removed || matches!(self.text, Cow::Owned(_))
    }
}

/// The prefix that all lines of a text have, and the repaired text if it is damaged.
pub(crate) fn repair(text: &str) -> (ViewerPrefix, Option<String>) {
    let one_pane = panes::separate(text);
    let text = one_pane.as_deref().unwrap_or(text);
    let frame = ViewerPrefix::detect(text);
    let repaired = if frame.rows { None } else { repair_objects(text, &frame) };
    (frame, repaired.or(one_pane))
}

/// Repairs each description and each YAML or JSON object. Tables and logs are left to their parsers, which know their columns.
fn repair_objects(text: &str, frame: &ViewerPrefix) -> Option<String> {
    let mut lines = Vec::with_capacity(bytecount::count(text.as_bytes(), b'\n') + 1);
    lines.extend(scan::lines(text).map(|line| Line::new(line, frame)));
    let mut rest = lines.as_mut_slice();
    while let Some((form, range)) = next_section(rest) {
        let (before, after) = rest.split_at_mut_checked(range.end)?;
        let section = before.get_mut(range)?;
        if form == Form::Json {
            remove_doubled_line_ends(section);
        }
        wrapped::join(section, form);
        if form == Form::Yaml {
            squeezed::spread(section);
            indentation::restore(section);
        }
        rest = after;
    }
    if !lines.iter().any(Line::is_changed) {
        return None;
    }
    let mut repaired = String::with_capacity(text.len());
    for line in &lines {
        repaired.extend(if line.is_removed { ["", FILLER, "\n"] } else { [line.margin, &line.text, "\n"] });
    }
    if !text.ends_with('\n') {
        repaired.pop();
    }
    Some(repaired)
}

/// Removes the blank lines from double-spaced JSON, which is recognised by one after the opening brace.
fn remove_doubled_line_ends(section: &mut [Line<'_>]) {
    if section.get(1).is_some_and(Line::is_blank) {
        for line in section.iter_mut().filter(|line| line.is_blank()) {
            line.is_removed = true;
        }
    }
}
