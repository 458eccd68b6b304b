//! The text that a span refers to, masked and short enough to quote.

use porthole_base::folded::{MAX_FOLDED_LINES, continuation_indent, unfold};
use porthole_base::span::Span;
use porthole_diagnose::render::quote::MAX_PROOF_BYTES;
use porthole_diagnose::render::quote::shorten_quote;
use porthole_read::ingest::sources::Source;
use porthole_read::parse::outline::of_mount;
use porthole_redact::hit::Found;
use porthole_redact::masked;

use crate::Session;

/// Longer lines are cut to the part around the span, because a whole JSON file can be one line.
const LONG_LINE: usize = 400;
/// Maximum number of lines in a message, such as an event with the output of `mount`.
const LONG_MESSAGE: u32 = 14;

impl Session {
    /// The source name, 1-based number and text of the line where a span begins. Includes the continuation lines of an event's message
    /// or a folded YAML value; a very long line is cut to the part around the span.
    pub fn line_text(&self, span: Span) -> (String, u32, String) {
        self.quote(span, &|_, line| line)
    }

    /// Like [`Self::line_text`]. `rewrite` gets each line with its number, before it is joined or shortened.
    #[doc(hidden)]
    pub fn quote(&self, span: Span, rewrite: &dyn Fn(u32, String) -> String) -> (String, u32, String) {
        let Some(source) = self.source(span.source.0) else { return (String::new(), 0, String::new()) };
        let around = || Some(rewrite(span.line, self.recurring.apply(excerpt(source, span, self.secrets(source))?.into()).into_owned()));
        let read = |from: u32, to: u32| -> Vec<String> {
            self.lines(span.source.0, from, to).into_iter().zip(from..).map(|(line, number)| rewrite(number, line)).collect()
        };
        if is_deep_in_long_line(source, span)
            && let Some(text) = around()
        {
            return (source.name.clone(), span.line, text);
        }
        if span.is_end_of_log() && span.last > span.line {
            let (count, text) = last_that_fit(&read(span.line, span.last.saturating_add(1)));
            return (source.name.clone(), span.last.saturating_add(1).saturating_sub(count), text);
        }
        let last = Some(span.last).filter(|last| (span.line..span.line + LONG_MESSAGE).contains(last)).unwrap_or(span.line);
        let mut lines = read(span.line, last.saturating_add(1)).into_iter();
        let mut line = lines.next().unwrap_or_default();
        // The span of a list has many lines too, but none of them is part of a message.
        for more in lines.filter(|it| !it.trim().is_empty()) {
            if !line.contains("Warning ") && !of_mount(&line, &more) {
                break;
            }
            line = [line.trim_end(), " ", more.trim()].concat();
        }
        if last == span.line && continuation_indent(&line).is_some() {
            let whole = unfold(&line, read(last.saturating_add(1), last.saturating_add(1 + MAX_FOLDED_LINES)));
            line = if whole.len() > line.len() { shorten_quote(&whole, LONG_LINE) } else { line };
        }
        let text = match line.len() {
            0..=LONG_LINE => line,
            // The span covers most of the line, as for an event.
            length if (span.end - span.start) as usize >= length / 2 => shorten_quote(&line, LONG_LINE),
            _ => around().unwrap_or(line),
        };
        (source.name.clone(), span.line, text)
    }
}

/// Whether a span is a small part of a very long line. Copying that line for each quote would take quadratic time.
fn is_deep_in_long_line(source: &Source, span: Span) -> bool {
    let reach = 2 * LONG_LINE.max((span.end - span.start) as usize);
    let before = (span.start as usize).checked_sub(reach).and_then(|from| source.text.as_ref()?.as_bytes().get(from..span.start as usize));
    before.is_some_and(|before| !before.contains(&b'\n'))
}

/// The text around a span in a line that is too long to be shown.
fn excerpt(source: &Source, span: Span, secrets: &[Found]) -> Option<String> {
    let text = source.text.as_ref()?;
    let boundary = |at: usize, forward: bool| {
        let mut at = at.min(text.len());
        while !text.is_char_boundary(at) {
            at = if forward { at + 1 } else { at - 1 };
        }
        at
    };
    // Do not include the previous line.
    let earliest = boundary((span.start as usize).saturating_sub(LONG_LINE), false);
    let begin = earliest + text.get(earliest..boundary(span.start as usize, false))?.rfind('\n').map_or(0, |at| at + 1);
    let from = boundary((span.start as usize).saturating_sub(LONG_LINE / 8), false).max(begin);
    let to = boundary(from + LONG_LINE / 2, true);
    let part = masked(text.get(from..to)?, from, secrets);
    let line = part.split('\n').next()?;
    Some(format!("{}{line}…", if from > begin { "…" } else { "" }))
}

/// The last line with as many before it as fit into a short quote, and their number.
fn last_that_fit(lines: &[String]) -> (u32, String) {
    let (mut count, mut text) = (0, String::new());
    for line in lines.iter().rev().map(|line| line.trim()) {
        if !text.is_empty() && text.len() + line.len() >= MAX_PROOF_BYTES {
            break;
        }
        text = format!("{line} {text}").trim().to_owned();
        count += 1;
    }
    (count, shorten_quote(&text, LONG_LINE))
}
