//! Joins the lines of a description or an object that a terminal or a mail program wrapped.
//!
//! ```text
//!     Image ID:       registry.example.com/shop/web@sha256:3f9a1c7e5b2d80
//! 463f9a1c7e5b2d8046
//!     State:          Waiting
//! ```
//!
//! The width is that of the longest line. It counts as a wrap only if lines that reach it are followed by text that fits nowhere else.

use porthole_base::strings::cells_of;

use crate::ingest::clean::indent;
use crate::ingest::repair::columns::{ends_with_cell, is_row, realign, second_column, split_header};
use crate::ingest::repair::section::{Form, is_describe_key, yaml_key};
use crate::ingest::repair::width::Measure;
use crate::ingest::repair::{Line, fields};

/// The widths of panes and terminals.
const WIDTHS: std::ops::RangeInclusive<usize> = 38..=260;
/// Below this width, a single break proves nothing.
const MIN_WINDOW: usize = 64;
/// The widest gap between two columns of a table.
const MAX_GAP: usize = 50;
/// When words are kept whole, the longest line may be this much shorter than the width.
const SLACK: usize = 20;
/// The columns of an event: type, reason, age, source and message.
const EVENT_COLUMNS: usize = 5;
/// Words that are rarely the beginning or the end of a longer word.
const WHOLE_WORDS: [&str; 14] = ["to", "the", "for", "of", "is", "was", "with", "and", "not", "from", "failed", "error", "because", "has"];

/// How a section was wrapped.
#[derive(Clone, Copy)]
struct Wrap {
    form: Form,
    /// The indentation that all lines have.
    base: usize,
    measure: Measure,
    width: usize,
    /// Whether lines were broken at spaces, as mail programs do.
    keeps_words: bool,
}

/// Joins the wrapped lines of a section.
pub(super) fn join(lines: &mut [Line<'_>], form: Form) {
    let Some(wrap) = Wrap::detect(lines, form) else { return };
    let mut rest = &mut *lines;
    while let Some((first, below)) = rest.split_first_mut() {
        let mut joined = 0;
        let mut width = wrap.width_of(first);
        let mut in_string = form == Form::Json && toggles_string(&first.text);
        for next in below.iter_mut() {
            let Some(gap) = wrap.gap(wrap.inner(first), width, next, in_string) else { break };
            let whole = first.text.to_mut();
            whole.truncate(whole.trim_end().len());
            whole.extend(std::iter::repeat_n(' ', gap));
            // A backslash at the edge escapes the first character below it.
            let from = whole.trim_end_matches('\\').len();
            whole.push_str(wrap.inner(next));
            in_string ^= form == Form::Json && toggles_string(whole.get(from..).unwrap_or_default());
            width = wrap.width_of(next);
            next.is_removed = true;
            joined += 1;
        }
        rest = below.get_mut(joined..).unwrap_or_default();
    }
    if wrap.keeps_words && form == Form::Describe {
        realign(lines);
    }
}

impl Wrap {
    fn detect(lines: &[Line<'_>], form: Form) -> Option<Self> {
        let filled = || lines.iter().filter(|line| !line.is_blank());
        let base = if lines.first()?.text.starts_with(' ') { filled().map(|line| indent(&line.text)).min()? } else { 0 };
        let plain = Self { form, base, measure: Measure::Cells, width: 0, keeps_words: false };
        // Intact output has no stray lines. Without indentation, stray lines cannot be detected.
        let has_structure = || form == Form::Json || filled().any(|line| plain.inner(line).starts_with("  "));
        let is_broken = filled().skip(1).any(|line| plain.is_stray(plain.inner(line))) || plain.split_header(lines).is_some();
        if !is_broken || !has_structure() {
            return None;
        }
        let measures = if filled().all(|line| line.text.is_ascii()) { 1 } else { 3 };
        let candidates = [Measure::Cells, Measure::Characters, Measure::Bytes].into_iter().take(measures).rev();
        let hard = candidates.filter_map(|measure| Self { measure, ..plain }.at_edge(lines)).max_by_key(|(_, breaks)| *breaks);
        match (hard, plain.at_spaces(lines)) {
            (Some((_, at_edge)), Some((soft, short))) if short * 2 > at_edge => Some(soft),
            (hard, soft) => hard.or(soft).map(|(wrap, _)| wrap),
        }
    }

    /// The wrap of a terminal, with the number of breaks that show it.
    fn at_edge(self, lines: &[Line<'_>]) -> Option<(Self, usize)> {
        let own = || lines.iter().filter(|line| !self.is_stray(self.inner(line)));
        let longest = own().map(|line| self.width_of(line)).max()?;
        // The last character of every full line may be a space.
        let with_space = own().any(|line| self.measure.of(line.margin) + self.measure.of(&line.text) == longest + 1);
        let continued = lines.iter().any(|line| self.width_of(line) == longest + 1);
        // A header that was wrapped in a gap shows the width, unless its trailing spaces were lost.
        let header = self.split_header(lines).map(|line| self.measure.of(line.margin) + self.measure.of(&line.text));
        let width = Some(header.unwrap_or(0).max(longest + usize::from(with_space || continued))).filter(|width| WIDTHS.contains(width))?;
        let is_usual = width.is_multiple_of(20) || width == 132;
        let wrap = Self { width, ..self };
        let is_full = |line: &Line<'_>| (width - 1..=width).contains(&self.width_of(line));
        let mut breaks: Vec<_> = self.breaks(lines).filter(|it| is_full(it.above) && self.width_of(it.below) <= width).collect();
        breaks.retain(|it| is_usual || !quotes_output(&it.above.text));
        match header {
            Some(header) if header > longest => return Some((wrap, breaks.len() + 2)),
            // Every break is in a gap, so any width that is beyond all lines keeps the columns aligned.
            Some(_) if breaks.is_empty() => return Some((Self { width: width + 2, ..self }, 0)),
            _ => {}
        }
        let [only] = breaks.as_slice() else { return (!breaks.is_empty()).then_some((wrap, breaks.len())) };
        let (above, below) = (self.inner(only.above).trim_end(), self.inner(only.below));
        if width < MIN_WINDOW {
            return None;
        }
        if is_usual {
            return Some((wrap, 1));
        }
        // The longest line is often the last one, or an event whose message has several lines.
        let is_sure = only.is_inside && !is_event(above) || is_fragment(below) && !only.shifts_columns();
        let words = [above.rsplit(' ').next(), below.split(' ').next()];
        let keeps_words = !below.starts_with(' ') && words.iter().flatten().any(|word| WHOLE_WORDS.contains(word));
        is_sure.then_some((Self { keeps_words, ..wrap }, 1))
    }

    /// The wrap of a mail program, with the number of breaks that a terminal would not have made.
    fn at_spaces(self, lines: &[Line<'_>]) -> Option<(Self, usize)> {
        let breakable = lines.iter().filter(|line| !self.is_stray(self.inner(line)) && line.text.trim().contains(' '));
        let width = breakable.map(|line| self.width_of(line)).max().filter(|width| WIDTHS.contains(width))?;
        let wrap = Self { width, keeps_words: true, ..self };
        let breaks: Vec<_> = self.breaks(lines).filter(|it| wrap.overflows(self.width_of(it.above), it.below)).collect();
        let is_sure = breaks.iter().any(|it| it.is_inside && !is_event(self.inner(it.above)))
            || breaks.iter().filter(|it| !self.is_stray(self.inner(it.above)) && !quotes_output(&it.above.text)).count() > 1
                && width >= MIN_WINDOW;
        let is_short =
            |it: &&Break<'_>| self.width_of(it.above) + 1 < width && !(is_open_row(self.inner(it.above)) && ends_with_cell(&it.above.text));
        is_sure.then(|| (wrap, breaks.iter().filter(is_short).count()))
    }

    fn split_header<'l, 't>(self, lines: &'l [Line<'t>]) -> Option<&'l Line<'t>> {
        if self.form == Form::Describe { split_header(lines) } else { None }
    }

    /// Every stray line with the line above it.
    fn breaks<'l>(self, lines: &'l [Line<'l>]) -> impl Iterator<Item = Break<'l>> {
        let is_stray = move |line: &Line<'_>| self.is_stray(self.inner(line));
        // A stray line that starts a paragraph, such as a log, is not a continuation.
        let mut in_chain = false;
        lines.iter().zip(lines.iter().skip(1)).enumerate().filter_map(move |(at, (above, below))| {
            in_chain = !above.is_blank() && (!is_stray(above) || in_chain && self.width_of(above) >= MIN_WINDOW);
            (in_chain && is_stray(below)).then(|| {
                let next = lines.iter().skip(at + 2).take(8).find(|it| !is_stray(it));
                Break { above, below, next, is_inside: next.is_some_and(|it| self.inner(it).starts_with("  ")) }
            })
        })
    }

    /// The number of spaces between a line and its continuation; `None` if `next` is a separate line. `width` is that of the last piece.
    fn gap(self, line: &str, width: usize, next: &Line<'_>, in_string: bool) -> Option<usize> {
        let below = self.inner(next);
        if next.is_blank() || width == 0 {
            return None;
        }
        if self.keeps_words {
            if !(in_string || self.is_stray(below)) || !self.overflows(width, next) {
                return None;
            }
            let last_word = line.bytes().rev().take(self.width).take_while(|it| *it != b' ').count();
            let is_long_word = width >= self.width && last_word + first_word(below).len() > self.width;
            let is_column = self.form == Form::Describe
                && (is_open_row(line) && ends_with_cell(line) || is_describe_key(line.trim()) && line.trim_end().ends_with(':'));
            return Some(if is_long_word { 0 } else { 1 + 2 * usize::from(is_column) });
        }
        let missing = self.width.checked_sub(width).filter(|_| self.width_of(next) <= self.width)?;
        // A wide character that does not fit moves to the next line whole.
        let is_wide = missing > 0 && below.get(..below.ceil_char_boundary(1)).is_some_and(|first| self.measure.of(first) > missing);
        let goes_on = match missing {
            _ if is_wide => true,
            0 => in_string || !self.begins_line(line, below),
            1 if in_string || self.is_stray(below) => true,
            // Trailing spaces are lost when a line is copied.
            _ => {
                let in_gap = self.form == Form::Describe && missing <= MAX_GAP && is_open_row(line);
                in_gap && (indent(below) != indent(line) || missing == 1) && !self.begins_line(line, below)
            }
        };
        goes_on.then_some(if is_wide { 0 } else { missing })
    }

    /// Whether the first word of `next` did not fit on a line of this width.
    fn overflows(self, width: usize, next: &Line<'_>) -> bool {
        let below = self.inner(next).trim();
        let is_wrapped_too = self.width_of(next) <= self.width.max(MIN_WINDOW) + SLACK || !below.contains(' ');
        is_wrapped_too && width + 1 + self.measure.of(first_word(below)) > self.width
    }

    /// Whether a line cannot be a line of this form.
    fn is_stray(self, text: &str) -> bool {
        if text.starts_with("  ") || text.starts_with('\t') || text.trim_ascii().is_empty() || is_omission(text) {
            return false;
        }
        let inner = text.trim_ascii();
        match self.form {
            Form::Describe => !is_describe_key(inner) && !is_event(inner) && !is_mount_output(inner),
            Form::Yaml => {
                let is_key = |(key, value): (&str, &str)| !value.contains(' ') || fields::is_known(key);
                !yaml_key(inner).is_some_and(is_key) && !["- ", "---", "#", "{{"].iter().any(|it| inner.starts_with(it))
            }
            Form::Json => !inner.starts_with(['{', '}', '[', ']']) && !(inner.starts_with('"') && inner.contains("\": ")),
        }
    }

    /// Whether `below` is a line of its own, although the line above reaches the edge.
    fn begins_line(self, line: &str, below: &str) -> bool {
        let inner = below.trim();
        match self.form {
            Form::Describe => {
                let is_next_row = indent(below) == indent(line) && second_column(below) == second_column(line);
                let is_indented = indent(below) > 1 && (!is_row(line) || inner.starts_with('(') && inner.contains("may be over"));
                // A message can break before its last word: `Error:`.
                let is_key = is_describe_key(inner) && !(is_event(line) && inner.ends_with(':'));
                is_key || is_event(inner) || is_mount_output(inner) || is_indented || is_next_row && is_row(line)
            }
            Form::Yaml => {
                let key = yaml_key(inner.trim_start_matches("- "));
                indent(below) > 1 || inner == "---" || indent(below) == 0 && key.is_some_and(|(key, _)| fields::is_top_level(key))
            }
            Form::Json => indent(below) > 1 || inner.len() == 1 && !self.is_stray(below),
        }
    }

    /// A line without the indentation that all lines have.
    fn inner<'l>(self, line: &'l Line<'_>) -> &'l str {
        line.text.get(self.base..).unwrap_or_default()
    }

    /// The width of a line on the screen, without padding.
    fn width_of(self, line: &Line<'_>) -> usize {
        self.measure.of(line.margin) + self.measure.of(line.text.trim_ascii_end())
    }
}

/// A place where a line may have been wrapped.
struct Break<'l> {
    above: &'l Line<'l>,
    below: &'l Line<'l>,
    /// The next line that is not stray.
    next: Option<&'l Line<'l>>,
    /// Whether indented lines follow, so that the output has not ended here.
    is_inside: bool,
}

impl Break<'_> {
    /// kubectl aligns the events below a message of several lines separately. A terminal's wrap moves no column.
    fn shifts_columns(&self) -> bool {
        let message_column = |line: &Line<'_>| line.text.rfind(cells_of(&line.text).nth(EVENT_COLUMNS - 1)?);
        message_column(self.above).zip(self.next.and_then(message_column)).is_some_and(|(above, next)| above != next)
    }
}

fn first_word(text: &str) -> &str {
    text.split_whitespace().next().unwrap_or_default()
}

/// Whether a line starts in the middle of a word or a sentence, and not like a log line or a program's message.
fn is_fragment(text: &str) -> bool {
    let is_dated = text.bytes().take(4).all(|it| it.is_ascii_digit()) && text.get(4..).is_some_and(|it| it.starts_with(['-', '/']));
    let is_message = ["error: ", "curl: ", "panic: ", "time=", "level="].iter().any(|it| text.starts_with(it));
    text.starts_with(|c: char| c.is_ascii() && !c.is_ascii_uppercase() && !"[{<*#$>`".contains(c)) && !is_dated && !is_message
}

/// Whether the author left something out here: `...`, `[…]`, `<snip>`.
fn is_omission(text: &str) -> bool {
    let inner = text.trim().trim_matches(['[', ']', '(', ')', '<', '>']);
    inner.starts_with("..") || inner.starts_with('…') || inner == "snip"
}

fn is_event(text: &str) -> bool {
    ["Normal  ", "Warning  "].iter().any(|it| text.trim_start().starts_with(it))
}

/// The lines of a failed mount begin at the left edge even in intact output.
fn is_mount_output(text: &str) -> bool {
    ["Mounting command: ", "Mounting arguments: ", "Output: "].iter().any(|it| text.starts_with(it))
}

/// Whether an event quotes the output of a program, which often has several lines.
fn quotes_output(text: &str) -> bool {
    let is_command = |(_, result): (&str, &str)| !["Get ", "HTTP ", "dial "].iter().any(|it| result.starts_with(it));
    is_event(text) && (text.split_once("probe failed: ").is_some_and(is_command) || text.contains("utput: ") || text.contains("stderr"))
}

/// Whether a line is a table row that may have more columns.
fn is_open_row(text: &str) -> bool {
    let columns = || cells_of(text).take(EVENT_COLUMNS).count();
    text.len() <= *WIDTHS.end() && is_row(text) && (!is_event(text) || columns() < EVENT_COLUMNS)
}

/// Whether a piece of JSON has an odd number of unescaped quotes.
fn toggles_string(text: &str) -> bool {
    let (mut is_odd, mut is_escaped) = (false, false);
    for byte in text.bytes() {
        is_odd ^= byte == b'"' && !is_escaped;
        is_escaped = byte == b'\\' && !is_escaped;
    }
    is_odd
}
