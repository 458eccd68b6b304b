//! A value in an object, with its key and its line.

use porthole_base::span::Span;
use porthole_base::strings::{MASK, WITHHELD};

use crate::spec::is_placeholder;

/// A value in an object.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Node {
    /// Its key in its map; empty in a list.
    pub key: String,
    pub span: Span,
    pub content: Content,
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub enum Content {
    #[default]
    Null,
    Text(String),
    /// A number or a boolean, as written.
    Plain(String),
    /// In the order of the text.
    Map(Vec<Node>),
    List(Vec<Node>),
}

impl Node {
    /// Whether it or a value inside it is on a line.
    pub fn has_line(&self, line: Span) -> bool {
        self.span.has_line(line) || self.children().iter().any(|child| child.has_line(line))
    }

    pub fn new(key: impl Into<String>, span: Span, content: Content) -> Self {
        Self { key: key.into(), span, content }
    }

    /// The entries of a map or the items of a list.
    pub fn children(&self) -> &[Self] {
        match &self.content {
            Content::Map(children) | Content::List(children) => children,
            _ => &[],
        }
    }

    pub(crate) fn children_mut(&mut self) -> &mut [Self] {
        match &mut self.content {
            Content::Map(children) | Content::List(children) => children,
            _ => &mut [],
        }
    }

    /// The value of a key, which may contain dots; `None` if it is absent or null. Case counts, and the last duplicate wins.
    pub fn get(&self, key: &str) -> Option<&Self> {
        self.children().iter().rfind(|it| it.key == key).filter(|it| it.content != Content::Null)
    }

    /// The value at a path such as `spec.template.spec`.
    pub fn at(&self, path: &str) -> Option<&Self> {
        path.split('.').try_fold(self, Self::get)
    }

    /// All values at a path in which `*` is every child and `a|b` either key: `spec.rules.*.http.paths.*`. An empty path is the node
    /// itself.
    pub fn select(&self, path: &str) -> Vec<&Self> {
        path.split('.').filter(|step| !step.is_empty()).fold(vec![self], |nodes, step| {
            if step == "*" {
                nodes.into_iter().flat_map(Self::children).collect()
            } else {
                nodes.into_iter().flat_map(|node| step.split('|').filter_map(move |key| node.get(key))).collect()
            }
        })
    }

    /// A scalar as text.
    pub fn text(&self) -> Option<&str> {
        match &self.content {
            Content::Text(text) | Content::Plain(text) => Some(text),
            _ => None,
        }
    }

    /// A scalar that can be compared: it is not a placeholder, and was not masked.
    pub fn literal(&self) -> Option<&str> {
        self.text().filter(|it| !is_placeholder(it))
    }

    pub fn int(&self) -> Option<i64> {
        self.text()?.parse().ok()
    }

    pub fn text_at(&self, path: &str) -> Option<&str> {
        self.at(path)?.text()
    }

    pub fn is_true(&self, path: &str) -> bool {
        self.text_at(path) == Some("true")
    }

    /// Whether both have the same values, wherever they were printed and in whichever order of keys.
    pub fn has_values_of(&self, other: &Self) -> bool {
        let (own, its) = (self.children(), other.children());
        // kubectl sorts the keys, so a search is seldom needed.
        let is_in_other = |(field, beside): (&Self, &Self)| {
            let twin = if field.key == beside.key { Some(beside) } else { other.get(&field.key) };
            twin.is_some_and(|twin| field.has_values_of(twin))
        };
        self.text() == other.text() && own.len() == its.len() && own.iter().zip(its).all(is_in_other)
    }

    /// Whether it may be what a share has left of `other`: it may lack fields and values, but has no others.
    pub fn is_part_of(&self, other: &Self) -> bool {
        if self.text().is_some() {
            return self.text() == other.text() || self.text().is_some_and(|text| text.contains(MASK) || text.ends_with(WITHHELD));
        }
        let is_list = matches!(self.content, Content::List(_));
        self.children().iter().all(|field| other.children().iter().any(|twin| (is_list || field.key == twin.key) && field.is_part_of(twin)))
    }

    /// Whether it, or any key or value below it, is a placeholder.
    pub fn has_placeholder(&self) -> bool {
        is_placeholder(&self.key) || self.text().is_some_and(is_placeholder) || self.children().iter().any(Self::has_placeholder)
    }

    /// A map of labels as kubectl prints it: `app=web,tier=front`.
    pub fn printed_labels(&self) -> String {
        self.children().iter().map(|it| format!("{}={}", it.key, it.text().unwrap_or_default())).collect::<Vec<_>>().join(",")
    }
}
