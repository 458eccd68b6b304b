//! Writes the lines of a description from templates, and aligns them as kubectl does.

use porthole_base::time::Stamp;
use porthole_model::spec::{Content, Node};

use crate::drill::answer::{Line, Lines};
use crate::drill::kubectl::tree::{joined, selector};

#[derive(Default)]
pub(super) struct Writer {
    /// Tabs separate the cells.
    lines: Vec<Line>,
    indent: usize,
}

impl Writer {
    /// `source` is the value that the line shows, if it has one.
    pub(crate) fn line(&mut self, text: &str, source: Option<&Node>) {
        let at = source.map(|node| Lines { text: node.span.source.0, from: node.span.line, to: node.span.last });
        self.lines.extend(text.split('\n').map(|line| Line { text: " ".repeat(self.indent) + line, at }));
    }

    pub(crate) fn below(&mut self, heading: &str, write: impl FnOnce(&mut Self)) {
        self.line(heading, None);
        self.indent += 2;
        write(self);
        self.indent -= 2;
    }

    /// Writes each line of a template whose values the object has. See [`fill`].
    pub(crate) fn template(&mut self, object: &Node, template: &str) {
        for line in template.lines() {
            if let Some(text) = fill(object, line) {
                let first_path = line.split(['{', '}', '?']).nth(1);
                self.line(&text, first_path.and_then(|path| object.at(path)));
            }
        }
    }

    /// A label with one value on each line.
    pub(crate) fn values<'a>(&mut self, label: &str, values: impl IntoIterator<Item = &'a Node>, print: impl Fn(&Node) -> String) {
        let mut label = format!("{label}:");
        for value in values {
            self.line(&format!("{}\t{}", std::mem::take(&mut label), print(value)), Some(value));
        }
        if !label.is_empty() {
            self.line(&format!("{label}\t<none>"), None);
        }
    }

    pub(crate) fn pairs(&mut self, label: &str, object: &Node, path: &str, separator: &str) {
        let entries =
            object.at(path).into_iter().flat_map(Node::children).filter(|entry| !entry.key.ends_with("last-applied-configuration"));
        self.values(label, entries, |entry| [&entry.key, separator, entry.text().unwrap_or_default()].concat());
    }

    /// A heading above its items, or beside `<none>`.
    pub(crate) fn list(&mut self, label: &str, items: &[&Node], write: impl Fn(&mut Self, &Node)) {
        if items.is_empty() {
            return self.line(&format!("{label}:\t<none>"), None);
        }
        self.below(&format!("{label}:"), |out| items.iter().for_each(|item| write(out, item)));
    }

    /// Any value, with its keys as headings.
    pub(crate) fn tree(&mut self, node: &Node, label: &dyn Fn(&str) -> String) {
        let children = |out: &mut Self| node.children().iter().for_each(|child| out.tree(child, label));
        match (node.key.as_str(), node.text()) {
            _ if node.content == Content::Null => {}
            ("", Some(text)) => self.line(text, Some(node)),
            ("", None) => children(self),
            (key, Some(text)) => self.line(&format!("{}:\t{text}", label(key)), Some(node)),
            (key, None) => self.below(&format!("{}:", label(key)), children),
        }
    }

    /// Adjacent lines that have a further cell share the width of the one before it.
    pub(crate) fn finish(mut self) -> Vec<Line> {
        const MAX_COLUMNS: usize = 8;
        let width = |line: &Line| line.text.split_once('\t').map(|(cell, _)| cell.chars().count());
        for _ in 0..MAX_COLUMNS {
            for block in self.lines.chunk_by_mut(|one, next| width(one).is_some() && width(next).is_some()) {
                let widest = block.iter().filter_map(width).max().unwrap_or_default();
                for line in block {
                    line.text = line.text.replacen('\t', &" ".repeat(widest + 2 - width(line).unwrap_or_default()), 1);
                }
            }
        }
        self.lines
    }
}

/// Replaces each `{path}` or `{path?default}`; `None` if a value without a default is missing. A map is printed as a selector.
pub(super) fn fill(object: &Node, template: &str) -> Option<String> {
    let mut pieces = template.split('{');
    let mut text = pieces.next()?.to_owned();
    for piece in pieces {
        let (place, rest) = piece.split_once('}')?;
        let (path, default) = place.split_once('?').map_or((place, None), |(path, default)| (path, Some(default)));
        let is_map = object.at(path).is_some_and(|node| matches!(node.content, Content::Map(_)));
        let value = if is_map { selector(object, path) } else { joined(object, path, "") };
        let is_time = ["Time", "Timestamp", "At"].iter().any(|ending| path.ends_with(ending));
        let value = Stamp::parse(&value).filter(|_| is_time).map_or(value, Stamp::described);
        text.extend([if value.is_empty() { default? } else { &value }, rest]);
    }
    Some(text)
}

/// The first template that the object can fill.
pub(super) fn fill_first(object: &Node, templates: &[&str]) -> String {
    templates.iter().find_map(|template| fill(object, template)).unwrap_or_default()
}

/// `claimName` becomes `ClaimName`.
pub(super) fn capitalised(key: &str) -> String {
    let mut letters = key.chars();
    letters.next().into_iter().flat_map(char::to_uppercase).chain(letters).collect()
}
