//! Templates for steps and questions, with `{name}` placeholders for values from the cluster.
//!
//! An entry starts with a header of words: id, chapter, and table-specific fields. Each following line has a marker and `English | 中文`; a
//! single text serves both languages. An optional remark follows after another `|`, also in both languages.

use crate::base::i18n::Phrase;
use crate::teach::lesson::Chapter;
use crate::teach::lesson::case::{Case, Values};

/// The texts of one step or one kind of question.
#[derive(Clone, Copy)]
pub struct Texts {
    pub chapter: Chapter,
    /// The header fields after the chapter.
    pub words: [&'static str; 3],
    lines: &'static str,
}

fn entries(table: &'static str) -> impl Iterator<Item = &'static str> {
    table.split("\n\n").map(str::trim).filter(|it| !it.starts_with('#'))
}

/// The ids in a table, in order.
#[cfg(test)]
pub fn ids(table: &'static str) -> impl Iterator<Item = &'static str> {
    entries(table).filter_map(|entry| entry.split(' ').next())
}

impl Texts {
    /// Looks up an entry by id.
    pub fn of(table: &'static str, id: &str) -> Option<Self> {
        let entry = entries(table).find(|it| it.strip_prefix(id).is_some_and(|rest| rest.starts_with(' ')))?;
        let (head, lines) = entry.split_once('\n').unwrap_or((entry, ""));
        let mut words = head.split(' ').skip(1);
        let chapter = match words.next()? {
            "nodes" => Chapter::Nodes,
            "components" => Chapter::Components,
            "api-server" => Chapter::ApiServer,
            "pods" => Chapter::Pods,
            "network" => Chapter::Network,
            "failure" => Chapter::Failure,
            _ => Chapter::Reading,
        };
        Some(Self { chapter, words: [(); 3].map(|()| words.next().unwrap_or_default()), lines })
    }

    /// Fills in the lines with a marker, each with its remark. Values in `more` take precedence over those of the case.
    pub fn lines(self, mark: char, case: &Case, more: &Values) -> Vec<(Phrase, Phrase)> {
        let lines = self.lines.lines().filter_map(|line| line.strip_prefix(mark)?.strip_prefix(' '));
        lines
            .map(|line| {
                let mut parts = line.split('|').map(str::trim);
                let mut next = || filled(parts.next().unwrap_or_default(), parts.next().unwrap_or_default(), case, more);
                (next(), next())
            })
            .collect()
    }

    /// Fills in a header field, which may be a placeholder.
    pub fn fill(word: &str, case: &Case) -> Phrase {
        filled(word, "", case, &Values::new())
    }

    /// Fills in the single line with a marker; empty if there is none.
    pub fn line(self, mark: char, case: &Case) -> Phrase {
        self.lines(mark, case, &Values::new()).pop().map(|(text, _)| text).unwrap_or_default()
    }
}

/// Fills in both languages. An empty Chinese template falls back to the English one.
fn filled(en: &str, zh: &str, case: &Case, more: &Values) -> Phrase {
    let value = |name: &str| more.iter().chain(&case.values).find(|(it, _)| *it == name).map(|(_, value)| value);
    let zh = if zh.is_empty() { en } else { zh };
    Phrase { en: fill(en, &|name| Some(&value(name)?.en)), zh: fill(zh, &|name| Some(&value(name)?.zh)) }
}

/// Replaces each `{name}` in a single pass.
fn fill<'a>(template: &str, value: &dyn Fn(&str) -> Option<&'a String>) -> String {
    let mut out = String::new();
    let mut rest = template;
    while let Some((before, after)) = rest.split_once('{') {
        let (name, after) = after.split_once('}').unwrap_or_default();
        let value = value(name);
        debug_assert!(value.is_some(), "nothing for {{{name}}} in {template}");
        out.push_str(before);
        out.push_str(value.map_or("", String::as_str));
        rest = after;
    }
    out.push_str(rest);
    out
}
