//! Finds the first syntax error in a YAML document. The reader in `tree::yaml` is lenient and cannot tell an error from a construct that it
//! does not know. This check names only mistakes that kubectl refuses too, and stops without a result at anything else, such as prose.

mod line;
mod mistake;
mod value;

use self::line::{is_dash, is_filler, split_key, without_properties};
pub(super) use self::mistake::Mistake;
use crate::ingest::clean::indent;

/// Why the check stopped. Lines count from 0.
#[derive(Debug, PartialEq, Eq)]
pub(super) enum Stop {
    Invalid(usize, Mistake),
    /// A line with a template action.
    Template(usize),
    /// The text may be prose, cut off, or rare but valid YAML.
    Unclear,
}

/// Checks the lines of a document whose root is a map at the left edge.
pub(super) fn check(lines: &[&str]) -> Result<(), Stop> {
    let mut checker = Checker { lines, at: 0, levels: Vec::new(), awaits_value: false };
    while let Some(text) = lines.get(checker.at) {
        if !is_filler(text) {
            checker.line(text)?;
        }
        checker.at += 1;
    }
    Ok(())
}

struct Checker<'a> {
    lines: &'a [&'a str],
    /// The current line. A value of several lines moves it to its last one.
    at: usize,
    /// The open maps and lists, the innermost last.
    levels: Vec<Level>,
    /// Whether the last key or dash has no value yet.
    awaits_value: bool,
}

#[derive(Clone, Copy, PartialEq, Eq)]
struct Level {
    column: usize,
    is_list: bool,
}

impl<'a> Checker<'a> {
    fn line(&mut self, text: &str) -> Result<(), Stop> {
        let mut rest = text.trim_start_matches(' ');
        if rest.starts_with('\t') {
            let is_entry = is_dash(rest.trim_start()) || split_key(rest.trim_start()).is_some_and(|(key, _)| !self.is_foreign(key));
            return Err(if is_entry { self.invalid(Mistake::Tab) } else { Stop::Unclear });
        }
        while is_dash(rest) {
            let column = text.len() - rest.len();
            rest = rest.get(1..).unwrap_or_default().trim_start();
            // A dash at the left edge may start a line of a diff or of a Markdown list.
            let is_item = column > 0 && rest.split(' ').nth(3).is_none() || rest.starts_with("name: ");
            self.enter(Level { column, is_list: true }).map_err(|stop| if is_item { stop } else { Stop::Unclear })?;
        }
        let column = text.len() - rest.len();
        let rest = without_properties(rest);
        if is_filler(rest) {
            return Ok(());
        }
        if rest.starts_with("{{") {
            return Err(Stop::Template(self.at));
        }
        let Some((key, value)) = split_key(rest) else {
            let parent = self.levels.last().map(|it| it.column).filter(|parent| self.awaits_value && column > *parent);
            return match parent {
                Some(parent) => self.value(None, rest, parent),
                None => Err(self.not_a_key(rest)),
            };
        };
        if self.is_foreign(key) {
            return Err(Stop::Unclear);
        }
        self.enter(Level { column, is_list: false })?;
        // This is valid YAML as long as the document has no lists, but never a valid object.
        let is_flat = |next: &str| next.starts_with("name:") || next.starts_with("namespace:") || next.starts_with("labels:");
        if column == 0 && key == "metadata" && is_filler(value) && self.following().next().is_some_and(|(_, next)| is_flat(next)) {
            return Err(self.invalid(Mistake::LostIndentation));
        }
        self.value(Some(key), without_properties(value), column)
    }

    /// Starts an entry of a map or an item of a list.
    fn enter(&mut self, level: Level) -> Result<(), Stop> {
        let awaited = std::mem::replace(&mut self.awaits_value, true);
        // The dashes of a list may be in the column of its key.
        let is_inside = |outer: &Level| level.column > outer.column || level.column == outer.column && level.is_list && !outer.is_list;
        if self.levels.last().is_none_or(|outer| awaited && is_inside(outer)) {
            self.levels.push(level);
            return Ok(());
        }
        let open = self.levels.iter().rposition(|it| *it == level).ok_or_else(|| self.invalid(Mistake::Indentation))?;
        self.levels.truncate(open + 1);
        Ok(())
    }

    /// Whether a key starts prose, the output of a command or another manifest.
    fn is_foreign(&self, key: &str) -> bool {
        let follows_blank = self.at.checked_sub(1).and_then(|at| self.lines.get(at)).is_some_and(|it| it.trim().is_empty());
        let is_capitalised = key.starts_with(char::is_uppercase) && key.contains(char::is_lowercase);
        let is_sentence = key.contains(char::is_whitespace) && !key.starts_with(['"', '\'']);
        is_sentence || follows_blank && (is_capitalised || matches!(key, "apiVersion" | "kind" | "error"))
    }

    /// Explains why the current line, `text`, is not a key although one is expected.
    fn not_a_key(&self, text: &str) -> Stop {
        let column = self.lines.get(self.at).map_or(0, |line| indent(line));
        let has_block = self.following().next().is_some_and(|(_, next)| indent(next) > column || is_dash(next.trim_start()));
        Mistake::of_key(text, has_block).map_or(Stop::Unclear, |mistake| self.invalid(mistake))
    }

    /// The lines below the current one that are neither blank nor comments, with their numbers.
    fn following(&self) -> impl Iterator<Item = (usize, &'a str)> + use<'a> {
        let (lines, from) = (self.lines, self.at + 1);
        (from..lines.len()).filter_map(move |at| Some((at, *lines.get(at)?))).filter(|(_, text)| !is_filler(text))
    }

    fn invalid(&self, mistake: Mistake) -> Stop {
        Stop::Invalid(self.at, mistake)
    }
}

/// Whether a text has a template action that only Helm would write. Alerting rules and Argo have `{{ … }}` too.
pub(super) fn has_helm_action(text: &str) -> bool {
    text.split_once("{{")
        .is_some_and(|(_, action)| [".Values", ".Release", ".Chart", "include \"", "toYaml"].iter().any(|it| action.contains(it)))
}
