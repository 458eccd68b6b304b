//! An edit as a kubectl command that applies it to the live object.

use porthole_base::kind::Kind;
use porthole_model::spec::{Content, Form, Node, Spec};

use crate::command::Command;
use crate::command::patch::{Patch, Value};
use crate::result::edit::{Change, Edit};

/// The path to a field: each key or index, with its value.
type Path<'a> = Vec<(String, &'a Node)>;

impl Edit {
    /// `None` unless the edit is to a field of this object that can be changed in place, and the field's whole value is known.
    pub(crate) fn command(&self, spec: &Spec) -> Option<Command> {
        let path = self.path_in(&spec.root).filter(|path| spec.form == Form::Live && is_mutable(spec, path))?;
        let ((_, field), parents) = path.split_last()?;
        let pointer = |key: &str| {
            let steps = parents.iter().map(|(step, _)| step.as_str()).chain([key]);
            steps.flat_map(|step| ["/".to_owned(), step.replace('~', "~0").replace('/', "~1")]).collect::<String>()
        };
        let own = pointer(&path.last()?.0);
        let mut patch = Patch::default();
        // An index means another item after an insertion, and that item can have the same value.
        if let [.., (index, item)] = parents
            && index.parse::<usize>().is_ok()
            && let Some(name) = item.text_at("name")
            && field.key != "name"
        {
            patch = patch.with("test", &pointer("name"), Value::Text(name));
        }
        let patch = patch.with("test", &own, typed(&field.key, field, field.literal()?));
        let patch = match &self.change {
            Change::Remove => patch.remove(&own),
            Change::Key(key) => patch.rename(&own, &pointer(key)),
            Change::Add(key, value) => patch.with("add", &pointer(key), typed(key, field, value.trim_matches('"'))),
            Change::Value(old, new) => patch.with("replace", &own, typed(&field.key, field, &replaced(field.literal()?, old, new)?)),
        };
        patch.command(&target(spec), &spec.id)
    }

    /// Whether the edit is to a field of this object.
    pub(crate) fn is_in(&self, spec: &Spec) -> bool {
        self.path_in(&spec.root).is_some()
    }

    fn path_in<'a>(&self, node: &'a Node) -> Option<Path<'a>> {
        node.children().iter().enumerate().find_map(|(at, child)| {
            let is_field = child.span == self.span && child.key == self.key && child.text().is_some();
            let mut path = if is_field { Vec::new() } else { self.path_in(child)? };
            path.insert(0, (if matches!(node.content, Content::List(_)) { at.to_string() } else { child.key.clone() }, child));
            Some(path)
        })
    }
}

/// `deployment/web`. A custom resource has its group, because kinds of several groups share a name.
pub(crate) fn target(spec: &Spec) -> String {
    let group = if matches!(spec.id.kind, Kind::Other(_)) { format!(".{}", spec.group()) } else { String::new() };
    format!("{}{group}/{}", spec.kind().to_ascii_lowercase(), spec.name())
}

/// Pods, Jobs, claims and selectors of workloads are immutable. A StatefulSet does not replace a failing pod after a change.
fn is_mutable(spec: &Spec, path: &Path<'_>) -> bool {
    let starts_with = |start: &[&str]| path.iter().map(|(step, _)| step.as_str()).take(start.len()).eq(start.iter().copied());
    match spec.id.kind {
        Kind::Deployment | Kind::DaemonSet => starts_with(&["spec", "template", "spec"]),
        Kind::Service | Kind::Ingress | Kind::NetworkPolicy | Kind::CronJob | Kind::Other(_) => starts_with(&["spec"]),
        Kind::ConfigMap => starts_with(&["data"]) && !spec.root.is_true("immutable"),
        _ => false,
    }
}

/// The text with its only occurrence of a word replaced. A file is never rewritten, because masking may have changed it.
fn replaced(text: &str, old: &str, new: &str) -> Option<String> {
    let is_word = |c: char| c.is_ascii_alphanumeric() || c == '-';
    let is_whole = |at: &usize| {
        text.split_at_checked(*at).is_some_and(|(before, rest)| {
            !(before.ends_with(is_word) && old.starts_with(is_word)) && !rest.get(old.len()..).is_some_and(|it| it.starts_with(is_word))
        })
    };
    let mut places = text.match_indices(old).map(|(at, _)| at).filter(is_whole);
    let at = places.next().filter(|_| places.next().is_none() && !text.contains(['\n', '`']))?;
    Some([text.get(..at)?, new, text.get(at + old.len()..)?].concat())
}

/// A port that is a number must not be a string, and any other value keeps the type of the field.
fn typed<'a>(key: &str, field: &Node, value: &'a str) -> Value<'a> {
    let becomes_port_number = matches!(key, "port" | "targetPort") && (key != field.key || field.int().is_none());
    let is_plain = becomes_port_number || key == field.key && matches!(field.content, Content::Plain(_));
    if is_plain && (value.parse::<i64>().is_ok() || value.parse::<bool>().is_ok()) { Value::Plain(value) } else { Value::Text(value) }
}
