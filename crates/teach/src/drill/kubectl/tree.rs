//! The objects that were pasted as JSON or YAML, as trees from which the other forms are printed.

use porthole_base::i18n::Phrase;
use porthole_base::phrase;
use porthole_base::span::{SourceId, Span};
use porthole_base::tree::{Sort, Tree, Value, yaml};
use porthole_model::spec::{Content, Node, Selector};

use crate::drill::answer::Lines;
use crate::drill::kubectl::Kubectl;
use crate::drill::kubectl::get::dedented;
use crate::drill::pasted::{Form, Sighting};

pub(super) fn rebuilt_note() -> Phrase {
    phrase!("Rebuilt from the saved objects. Real kubectl may print more.", "根据保存的对象重建。真实的 kubectl 可能输出更多内容。")
}

impl Kubectl {
    /// `None` for an object on a single line, which it may share with a whole list.
    pub(super) fn tree(&self, object: &Sighting) -> Option<Node> {
        let at = self.sightings(&self.id(object)).find(|seen| seen.form == Form::Object && seen.at.from < seen.at.to)?.at;
        let lines: Vec<String> = dedented(self.shown(at).lines).into_iter().map(|line| line.text + "\n").collect();
        let (text, mut tree) = (lines.concat(), Tree::default());
        yaml::read(&text, 0, &mut tree);
        Some(node(tree.root(&text)?, at)).filter(|root| root.text_at("metadata.name") == Some(&object.name))
    }
}

fn node(value: Value<'_>, at: Lines) -> Node {
    let line = at.from.saturating_add(u32::try_from(value.place().line).unwrap_or_default());
    let children = || value.children().filter(|child| child.key() != "managedFields").map(|child| node(child, at)).collect();
    let content = match (value.sort(), value.str()) {
        (Sort::Map, _) => Content::Map(children()),
        (Sort::List, _) => Content::List(children()),
        (Sort::Plain, Some(word)) if value.int().is_some() || value.bool().is_some() => Content::Plain(word.to_owned()),
        (_, Some(text)) => Content::Text(text.to_owned()),
        (_, None) => Content::Null,
    };
    Node::new(value.key(), Span { source: SourceId(at.text), line, last: line, ..Span::default() }, content)
}

/// The scalars at a path of [`Node::select`], joined by commas; `otherwise` if there are none.
pub(super) fn joined(root: &Node, path: &str, otherwise: &str) -> String {
    let values: Vec<&str> = root.select(path).into_iter().filter_map(Node::text).filter(|text| !text.is_empty()).collect();
    if values.is_empty() { otherwise.to_owned() } else { values.join(",") }
}

/// A selector as kubectl prints it.
pub(super) fn selector(root: &Node, path: &str) -> String {
    let printed = root.at(path).map(|node| Selector::new(node).to_string());
    printed.filter(|text| !text.is_empty()).unwrap_or_else(|| "<none>".to_owned())
}
