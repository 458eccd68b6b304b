//! Splits YAML, indented JSON and descriptions into fields by their indentation alone.

use porthole_base::scan;

use crate::reduce::Lines;

/// A key with its value, or an item of a list.
#[derive(Clone, Debug)]
pub(crate) struct Field {
    pub lines: Lines,

    /// Whether it is the first field of a YAML item, which shares its line with the dash.
    follows_dash: bool,
}

impl Field {
    /// The fields on these lines, at the indentation of the first one.
    pub(crate) fn all(text: &[&str], lines: Lines) -> Vec<Self> {
        let first = lines.clone().map(|at| line(text, at)).find(|it| !it.trim().is_empty());
        split(text, lines, first.map_or(0, indent), false)
    }

    /// Lines that have no fields inside.
    pub(crate) fn leaf(lines: Lines) -> Self {
        Self { lines, follows_dash: false }
    }

    pub(crate) fn can_be_dropped(&self) -> bool {
        !self.follows_dash
    }

    /// Its key in lower case, without quotes. Empty for an item.
    pub(crate) fn key(&self, text: &[&str]) -> String {
        self.key_and_value(text).0.to_ascii_lowercase()
    }

    /// What follows the key on its first line, without quotes.
    pub(crate) fn value<'a>(&self, text: &[&'a str]) -> &'a str {
        self.key_and_value(text).1
    }

    fn key_and_value<'a>(&self, text: &[&'a str]) -> (&'a str, &'a str) {
        let first = scan::skip_spaces(line(text, self.lines.start)).trim();
        match first.strip_prefix("- ") {
            Some(rest) if self.follows_dash => key_and_value(rest),
            Some(rest) => ("", unquoted(rest)),
            None => key_and_value(first),
        }
    }

    /// The fields directly inside it. A text of several lines has none.
    pub(crate) fn inner(&self, text: &[&str]) -> Vec<Self> {
        let first = line(text, self.lines.start);
        if self.lines.len() == 1 {
            return Vec::new();
        }
        if let Some(rest) = first.trim_start().strip_prefix("- ").filter(|_| !self.follows_dash) {
            let is_map = !key_and_value(rest).0.is_empty();
            return if is_map { split(text, self.lines.clone(), indent(first) + 2, true) } else { Vec::new() };
        }
        match self.value(text) {
            "" => Self::all(text, self.lines.start + 1..self.lines.end),
            "{" | "[" => {
                let closing = self.lines.clone().rev().find(|at| is_closing(line(text, *at))).unwrap_or(self.lines.end);
                Self::all(text, self.lines.start + 1..closing)
            }
            _ => Vec::new(),
        }
    }
}

fn split(text: &[&str], lines: Lines, column: usize, follows_dash: bool) -> Vec<Field> {
    let is_item = |at: usize| line(text, at).trim_start().starts_with("- ");
    let mut fields: Vec<Field> = Vec::new();
    for at in lines.clone() {
        let this = line(text, at);
        match fields.last_mut() {
            // The items of a YAML list can have the indentation of their key.
            Some(open)
                if this.as_bytes().get(column) == Some(&b' ')
                    || this.trim().is_empty()
                    || indent(this) != column
                    || is_closing(this)
                    || is_item(at) && (open.follows_dash || !is_item(open.lines.start)) =>
            {
                open.lines.end = at + 1;
            }
            None if this.trim().is_empty() => {}
            _ => fields.push(Field { lines: at..at + 1, follows_dash: follows_dash && at == lines.start }),
        }
    }
    fields
}

pub(crate) fn key_and_value(words: &str) -> (&str, &str) {
    let parts = if words.starts_with('"') { words.split_once("\":") } else { words.split_once(": ") };
    let (key, value) = parts.or_else(|| Some((words.strip_suffix(':')?, ""))).unwrap_or(("", words));
    (unquoted(key), unquoted(value))
}

pub(crate) fn unquoted(words: &str) -> &str {
    let bare = words.trim().trim_end_matches(',');
    Some(bare.trim_matches(['"', '\''])).filter(|it| !it.is_empty()).unwrap_or(bare)
}

fn is_closing(line: &str) -> bool {
    scan::trim_start(line).starts_with(['}', ']'])
}

fn indent(line: &str) -> usize {
    line.len() - scan::trim_start(line).len()
}

fn line<'a>(text: &[&'a str], at: usize) -> &'a str {
    text.get(at).copied().unwrap_or_default()
}

#[cfg(test)]
mod tests {
    use super::*;

    fn keys(text: &[&str], fields: Vec<Field>) -> Vec<String> {
        let with_inner = |it: Field| std::iter::once(format!("{} {:?}", it.key(text), it.lines)).chain(keys(text, it.inner(text)));
        fields.into_iter().flat_map(with_inner).collect()
    }

    #[test]
    fn yaml_json_and_descriptions_are_split_by_indentation() {
        for (text, expected) in [
            ("env:\n- name: A\n  value: |\n    b: c\nkind: Pod", "env 0..4,  1..4, name 1..2, value 2..4, kind 4..5"),
            ("\"args\": [\n  \"a: b\",\n  \"c\"\n],\n\"x\": {}", "args 0..4,  1..2,  2..3, x 4..5"),
            ("Labels:  a=b\n         c=d\nMounts:\n  /data from data", "labels 0..2, mounts 2..4,  3..4"),
        ] {
            let lines: Vec<&str> = text.lines().collect();
            assert_eq!(keys(&lines, Field::all(&lines, 0..lines.len())).join(", "), expected);
        }
    }
}
