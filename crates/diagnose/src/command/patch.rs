//! A JSON patch that bash and PowerShell pass on unchanged.
//!
//! Windows PowerShell removes double quotes inside an argument. kubectl also accepts a patch as YAML, which needs none.

use porthole_model::object_ref::ObjectRef;

use crate::command::{Command, command, namespace_flag};

#[derive(Clone, Copy)]
pub(crate) enum Value<'a> {
    Text(&'a str),
    /// A number or a boolean.
    Plain(&'a str),
}

#[derive(Default)]
pub(crate) struct Patch {
    /// `None` stands for an operation that some shell would change.
    operations: Vec<Option<String>>,
}

impl Patch {
    /// Replaces a value, provided that it is still `old`.
    pub(crate) fn replace(path: &str, old: Value<'_>, new: Value<'_>) -> Self {
        Self::default().with("test", path, old).with("replace", path, new)
    }

    /// Appends `test`, `add` or `replace`.
    pub(crate) fn with(self, operation: &str, path: &str, value: Value<'_>) -> Self {
        let (is_safe, value) = match value {
            Value::Text(text) => (has_only(text, "-_./:=@,+? "), format!("'{text}'")),
            Value::Plain(word) => (has_only(word, "-"), word.to_owned()),
        };
        self.push(is_safe && is_path(path), format!("op: {operation}, path: {path}, value: {value}"))
    }

    pub(crate) fn remove(self, path: &str) -> Self {
        self.push(is_path(path), format!("op: remove, path: {path}"))
    }

    pub(crate) fn rename(self, from: &str, path: &str) -> Self {
        self.push(is_path(from) && is_path(path), format!("op: move, from: {from}, path: {path}"))
    }

    /// `target` is `service/cart`, and `id` gives its namespace. `None` if a value has a character that a shell interprets.
    pub(crate) fn command(self, target: &str, id: &ObjectRef) -> Option<Command> {
        let operations = self.operations.into_iter().collect::<Option<Vec<_>>>()?;
        let patch = Command::parse(&format!("\"[{}]\"", operations.join(", ")));
        Some(command!("kubectl patch {target}{of} --type=json -p {patch}", target, of = namespace_flag(id), patch))
    }

    fn push(mut self, is_safe: bool, fields: String) -> Self {
        self.operations.push(is_safe.then(|| format!("{{{fields}}}")));
        self
    }
}

fn is_path(path: &str) -> bool {
    has_only(path, "-_./~")
}

fn has_only(text: &str, punctuation: &str) -> bool {
    text.chars().all(|c| c.is_ascii_alphanumeric() || punctuation.contains(c))
}
