//! YAML or JSON → [`Spec`].

use porthole_base::kind::Kind;
use porthole_base::strings::truncate;
use porthole_base::tree::{Sort, Value};
use porthole_read::parse::record::{Object, Places};

use crate::graph::Address;
use crate::object_ref::ObjectRef;
use crate::spec::{Content, Form, Node, Spec};

/// Maximum number of values in one object. The rest is left out, and the spec is partial.
const MAX_NODES: usize = 20_000;
const MAX_DEPTH: usize = 32;
/// Longer values, such as files and scripts, are cut.
const MAX_CHARS: usize = 4_000;
/// Of the rest of a file, this many short lines with an address are kept.
const MAX_ADDRESS_LINES: usize = 200;
const MAX_ADDRESS_LINE_LEN: usize = 200;
/// Large fields that no check reads.
const SKIPPED: [&str; 3] = ["managedFields", "kubectl.kubernetes.io/last-applied-configuration", "openAPIV3Schema"];

pub(super) fn spec(id: &ObjectRef, object: Object<'_>) -> Spec {
    let is_live =
        ["creationTimestamp", "uid", "resourceVersion"].iter().any(|key| object.metadata.get(key).is_some()) || status(object).is_some();
    // The ReplicaSets and Jobs of a controller repeat its template.
    let is_copy = matches!(id.kind, Kind::ReplicaSet | Kind::Job) && object.metadata.get("ownerReferences").is_some();
    let mut reader = Reader { places: object.places, left: MAX_NODES, is_cut: false };
    let (template, holder) = match id.kind.name() {
        "ReplicaSet" if is_copy => (object.value.at("spec.template"), "spec"),
        "ControllerRevision" => (object.value.at("data.spec.template"), "data"),
        _ => (None, if is_copy { "spec" } else { "status" }),
    };
    let fields = object.value.children().filter(|it| it.key() != "status" && it.key() != holder);
    let fields = fields.filter_map(|it| reader.node(it, 0)).collect();
    let root = Node::new("", object.span(object.value), Content::Map(fields));
    let stored_template = template.and_then(|template| reader.node(template, 0));
    let form = if is_live { Form::Live } else { Form::Manifest };
    Spec {
        is_partial: reader.is_cut || is_copy,
        is_cut: reader.is_cut,
        stored_template,
        ..Spec::new(id.clone(), form, root, object.name_span())
    }
}

/// The status of an object, unless it is empty.
pub(in crate::build) fn status(object: Object<'_>) -> Option<Value<'_>> {
    object.value.get("status").filter(|status| has_state(*status, 0))
}

/// Generators write a status with nothing but empty maps and zeros.
fn has_state(value: Value<'_>, depth: usize) -> bool {
    value.str().is_some_and(|it| !matches!(it, "" | "0")) || depth < MAX_DEPTH && value.children().any(|it| has_state(it, depth + 1))
}

/// The start of a long value, and its later lines with an address. The other lines stay as empty ones, so that line numbers still fit.
fn shortened(value: &str) -> String {
    let mut text = truncate(value, MAX_CHARS);
    if value.len() <= MAX_CHARS || text == value {
        return text;
    }
    let mut line_count = text.lines().count();
    let has_address = |line: &str| line.len() <= MAX_ADDRESS_LINE_LEN && line.contains(':') && Address::all_in(line).next().is_some();
    let later = value.lines().enumerate().skip(line_count).filter(|(_, line)| has_address(line));
    for (index, line) in later.take(MAX_ADDRESS_LINES) {
        text.push_str(&"\n".repeat(index + 1 - line_count));
        text.push_str(line);
        line_count = index + 1;
    }
    if !text.ends_with('…') {
        text.push_str("\n…");
    }
    text
}

struct Reader<'a> {
    places: &'a dyn Places,
    left: usize,
    is_cut: bool,
}

impl Reader<'_> {
    fn node(&mut self, value: Value<'_>, depth: usize) -> Option<Node> {
        if SKIPPED.contains(&value.key()) {
            return None;
        }
        if self.left == 0 || depth > MAX_DEPTH {
            self.is_cut = true;
            return None;
        }
        self.left -= 1;
        let text = || shortened(value.str().unwrap_or_default());
        let mut children = || {
            // A growing vector would reserve room for four nodes, and most maps have fewer.
            let mut nodes = Vec::with_capacity(value.children().count().min(self.left));
            nodes.extend(value.children().filter_map(|it| self.node(it, depth + 1)));
            nodes
        };
        let content = match value.sort() {
            Sort::Map => Content::Map(children()),
            Sort::List => Content::List(children()),
            Sort::Text => Content::Text(text()),
            Sort::Plain => Content::Plain(text()),
            Sort::Null | Sort::Skipped => Content::Null,
        };
        Some(Node::new(value.key(), self.places.span(value.place()), content))
    }
}
