//! Checks a value, which may continue on the lines below. `parent` is the column of its key or dash.

use porthole_base::strings::truncate;

use super::line::{is_dash, is_filler, split_key, without_comment};
use super::{Checker, Mistake, Stop, has_helm_action};
use crate::ingest::clean::indent;

/// The characters that may follow a backslash in double quotes. Source: go-yaml, `yaml_parser_scan_flow_scalar`.
const ESCAPES: &str = "0abtnvfre \t\"'/\\N_LPxuU";

impl Checker<'_> {
    pub(super) fn value(&mut self, key: Option<&str>, text: &str, parent: usize) -> Result<(), Stop> {
        let Some(first) = text.chars().next().filter(|first| *first != '#') else { return Ok(()) };
        self.awaits_value = false;
        match first {
            '{' if text.starts_with("{{") => Err(Stop::Template(self.at)),
            // A statement of a Jinja template.
            '{' if text.starts_with("{%") => Err(Stop::Unclear),
            '"' | '\'' | '[' | '{' => self.delimited(text, parent),
            '|' | '>' => self.block(text, parent),
            _ => self.plain(key, without_comment(text), parent),
        }
    }

    fn block(&mut self, header: &str, parent: usize) -> Result<(), Stop> {
        let options = without_comment(header).get(1..).unwrap_or_default();
        if !options.chars().all(|c| c.is_ascii_digit() || matches!(c, '+' | '-')) {
            return Err(Stop::Unclear);
        }
        // Unless the header has a number, the first line sets the indentation.
        let mut min_indent = options.contains(|c: char| c.is_ascii_digit()).then_some(parent + 1);
        while let Some(line) = self.lines.get(self.at + 1) {
            let column = line.len() - line.trim_start_matches(' ').len();
            if !line.trim().is_empty() && column < *min_indent.get_or_insert(column.max(parent + 1)) {
                break;
            }
            self.at += 1;
        }
        Ok(())
    }

    fn plain(&mut self, key: Option<&str>, text: &str, parent: usize) -> Result<(), Stop> {
        if has_helm_action(text) {
            return Err(Stop::Template(self.at));
        }
        // `@NAME@` is a placeholder, `****` a masked value and `*name` an alias.
        let is_alias = text.starts_with("**") || text.chars().nth(1).is_some_and(|c| c.is_alphanumeric() || c == '_');
        let is_bullet = key.is_none() && text.starts_with("* ");
        if text.starts_with('@') && !text.ends_with('@') || text.starts_with('*') && !is_alias && !is_bullet {
            return Err(self.invalid(Mistake::Reserved(text.chars().next().unwrap_or_default())));
        }
        if text.contains(": ") || text.ends_with(':') {
            return Err(if is_annotated(text) { Stop::Unclear } else { self.invalid(Mistake::ColonInValue) });
        }
        let mut last = self.at;
        for (at, line) in self.following().take_while(|(_, line)| indent(line) > parent) {
            let inner = line.trim_start();
            if has_helm_action(inner) || inner.starts_with("{{-") {
                return Err(Stop::Template(at));
            }
            let Some((below, _)) = split_key(inner.trim_start_matches(['-', ' '])) else {
                last = at;
                continue;
            };
            // A plain value cannot continue with a key.
            let Some(key) = key else { return Err(self.not_a_key(text)) };
            self.at = at;
            if self.is_foreign(below) || is_annotated(text) {
                return Err(Stop::Unclear);
            }
            let has_tab = line.trim_start_matches(' ').starts_with('\t');
            return Err(self.invalid(if has_tab { Mistake::Tab } else { Mistake::BelowValue(truncate(key, 40)) }));
        }
        self.at = last;
        Ok(())
    }

    /// A value in quotes or brackets.
    fn delimited(&mut self, text: &str, parent: usize) -> Result<(), Stop> {
        let start = self.at;
        let has_sibling = self
            .following()
            .any(|(_, line)| indent(line) <= parent && (is_dash(line.trim_start()) || split_key(line.trim_start()).is_some()));
        let mut scanner = Scanner::default();
        let mut line = text;
        loop {
            match scanner.read(line) {
                Ok(true) => return Ok(()),
                Ok(false) => {}
                Err(_) if is_annotated(line) => return Err(Stop::Unclear),
                // The quote that seemed to close the value opens another one.
                Err(Mistake::TextAfterQuote) if self.at > start && scanner.depth == 0 => {
                    return Err(Stop::Invalid(start, Mistake::UnclosedQuote));
                }
                Err(mistake) => return Err(self.invalid(mistake)),
            }
            self.at += 1;
            let Some(next) = self.lines.get(self.at).copied() else { break };
            line = next;
        }
        // Without more fields below it, the value may have been cut off.
        let mistake = if scanner.quote.is_some() { Mistake::UnclosedQuote } else { Mistake::UnclosedBracket };
        Err(if has_sibling { Stop::Invalid(start, mistake) } else { Stop::Unclear })
    }
}

/// Whether the author marked a line with an arrow, a placeholder or a comment of another language.
fn is_annotated(text: &str) -> bool {
    text.contains(['<', '←']) || [" //", "->", "**", " ("].iter().any(|mark| text.contains(mark))
}

/// The state inside a value in quotes or brackets.
#[derive(Default)]
struct Scanner {
    quote: Option<char>,
    /// Number of open brackets.
    depth: usize,
    /// Whether a plain word is open, in which a quote is an ordinary character.
    in_word: bool,
}

impl Scanner {
    /// Reads a line, and returns whether the value ends on it.
    fn read(&mut self, line: &str) -> Result<bool, Mistake> {
        let mut chars = line.chars();
        let mut previous = ' ';
        while let Some(c) = chars.next() {
            match (self.quote, c) {
                (Some('"'), '\\') => {
                    if chars.next().is_some_and(|escaped| !ESCAPES.contains(escaped)) {
                        return Err(Mistake::UnknownEscape);
                    }
                }
                (Some('\''), '\'') if chars.as_str().starts_with('\'') => {
                    chars.next();
                }
                (Some(quote), _) if quote == c => {
                    self.quote = None;
                    let rest = chars.as_str().trim_start();
                    if !(is_filler(rest) || self.depth > 0 && rest.starts_with([',', ':', ']', '}'])) {
                        return Err(Mistake::TextAfterQuote);
                    }
                }
                (None, '#') if previous.is_whitespace() => break,
                (None, '"' | '\'') if !self.in_word => self.quote = Some(c),
                (None, '[' | '{') => (self.depth, self.in_word) = (self.depth + 1, false),
                (None, ']' | '}') => self.depth = self.depth.saturating_sub(1),
                (None, ',' | ':') => self.in_word = false,
                (None, _) => self.in_word |= !c.is_whitespace(),
                (Some(_), _) => {}
            }
            if self.quote.is_none() && self.depth == 0 {
                return Ok(true);
            }
            previous = c;
        }
        Ok(false)
    }
}
