//! A fix as a change to one of the user's own lines.

pub(crate) mod patch;
mod rewrite;
mod scalars;

use porthole_base::span::Span;
use porthole_base::strings::MASK;
use porthole_model::spec::{Node, Spec};
use serde::{Deserialize, Serialize};

use crate::result::edit::rewrite::only;

/// The longest line that a diff shows, in bytes.
const MAX_LINE: usize = 240;

/// A change to one line of YAML or JSON.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Edit {
    /// The line to change.
    pub span: Span,
    /// The key of the field on that line; empty for an item of a list.
    key: String,
    change: Change,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
enum Change {
    /// Removes the line.
    Remove,
    /// Replaces the first string with the second inside the value.
    Value(String, String),
    /// Renames the field's key.
    Key(String),
    /// Adds a sibling with this key and value.
    Add(String, String),
}

impl Edit {
    /// The lines that replace the user's line. `None` if it does not hold the field exactly once, is too long to show, or has
    /// a mask, which would replace the real value when it is copied.
    pub fn apply(&self, line: &str) -> Option<Vec<String>> {
        // A very long line is quoted in part, with an ellipsis.
        if line.len() > MAX_LINE || line.contains('…') || line.contains(MASK) {
            return None;
        }
        let mut fields = scalars::fields(line)?;
        fields.retain(|it| it.key.map_or("", scalars::Scalar::text) == self.key);
        let fields = || fields.iter().copied();
        let lines = match &self.change {
            Change::Remove => rewrite::remove(line, only(fields())?)?,
            Change::Key(key) => vec![rewrite::rename(line, only(fields())?, key)?],
            Change::Add(key, value) => rewrite::add(line, only(fields())?, key, value)?,
            Change::Value(old, new) => {
                let whole = || fields().filter(|field| field.value.is_some_and(|it| it.text() == old.as_str()));
                if whole().next().is_some() {
                    vec![rewrite::set(line, only(whole())?, new)?]
                } else {
                    let parts = fields().filter_map(|it| it.value).flat_map(|it| rewrite::occurrences(it, old));
                    vec![rewrite::replace(line, only(parts)?, new)?]
                }
            }
        };
        Some(lines).filter(|it| *it != [line])
    }
}

/// Each constructor returns `None` for an object whose lines the user cannot edit, such as a description.
impl Edit {
    /// Sets the value of a scalar.
    pub(crate) fn set(spec: &Spec, field: &Node, value: &str) -> Option<Self> {
        Self::replace(spec, field, field.text()?, value)
    }

    /// Replaces a part of a scalar, such as the host in a URL.
    pub(crate) fn replace(spec: &Spec, field: &Node, old: &str, new: &str) -> Option<Self> {
        Self::new(spec, field, Change::Value(old.to_owned(), new.to_owned()))
    }

    /// Renames the key of a field.
    pub(crate) fn rename(spec: &Spec, field: &Node, key: &str) -> Option<Self> {
        Self::new(spec, field, Change::Key(key.to_owned()))
    }

    /// Adds a field to the map that has the scalar `sibling`. `value` is written as it is, so `""` needs its quotes.
    pub(crate) fn add(spec: &Spec, sibling: &Node, key: &str, value: &str) -> Option<Self> {
        sibling.text()?;
        Self::new(spec, sibling, Change::Add(key.to_owned(), value.to_owned()))
    }

    /// Removes a scalar field.
    pub(crate) fn remove(spec: &Spec, field: &Node) -> Option<Self> {
        field.text()?;
        Self::new(spec, field, Change::Remove)
    }

    fn new(spec: &Spec, field: &Node, change: Change) -> Option<Self> {
        spec.is_editable().then(|| Self { span: field.span, key: field.key.clone(), change })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn applied(key: &str, change: Change, line: &str) -> Option<String> {
        Edit { span: Span::default(), key: key.to_owned(), change }.apply(line).map(|it| it.join("\n"))
    }

    #[test]
    fn a_new_value_keeps_the_style_of_its_line() {
        for (key, old, new, line, expected) in [
            ("app", "wbe", "web", "  app: wbe  # wbe", Some("  app: web  # wbe")),
            ("app", "app", "web", "- app: 'app'", Some("- app: 'web'")),
            ("app", "a", "b", "selector: {tier: a, app: a}", Some("selector: {tier: a, app: b}")),
            ("version", "v2", "2", "version: v2", Some("version: \"2\"")),
            ("targetPort", "80", "http", "  \"targetPort\": 80,", Some("  \"targetPort\": \"http\",")),
            ("targetPort", "web", "80", "  \"targetPort\": \"web\"", Some("  \"targetPort\": 80")),
            ("value", "db", "db.data", "value: db2://db:1/a", Some("value: db2://db.data:1/a")),
            ("value", "db", "db.data", "value: db2://db:1/<redacted>", None),
            ("", "pod", "pods", "resources: [pod, services]", Some("resources: [pods, services]")),
            ("", "db", "pg", "- --db=db:5432", Some("- --db=pg:5432")),
            ("port", "80", "81", "ports: [{port: 80}, {port: 80}]", None),
            ("port", "80", "81", "port: 8080", None),
            ("app", "a", "b", "# app: a", None),
        ] {
            assert_eq!(applied(key, Change::Value(old.into(), new.into()), line).as_deref(), expected, "{line}");
        }
    }

    #[test]
    fn fields_are_added_and_removed() {
        for (line, added, removed) in [
            ("  port: 80 # web", Some("  port: 80 # web\n  name: http"), Some("")),
            ("  - port: 80", Some("  - port: 80\n    name: http"), Some("  -")),
            ("- {port: 80, a: b}", Some("- {port: 80, name: http, a: b}"), Some("- {a: b}")),
            ("- {a: b, port: 80}", Some("- {a: b, port: 80, name: http}"), Some("- {a: b}")),
            ("  \"port\": 80,", Some("  \"port\": 80,\n  \"name\": \"http\","), Some("")),
            ("  \"port\": 80", Some("  \"port\": 80,\n  \"name\": \"http\""), None),
            ("  port: |", None, None),
        ] {
            assert_eq!(applied("port", Change::Add("name".into(), "http".into()), line).as_deref(), added, "{line}");
            assert_eq!(applied("port", Change::Remove, line).as_deref(), removed, "{line}");
        }
    }

    #[test]
    fn a_key_is_renamed_unless_its_line_is_too_long() {
        let renamed = |line: &str| applied("prots", Change::Key("ports".into()), line);
        assert_eq!(renamed("  prots:").as_deref(), Some("  ports:"));
        assert_eq!(renamed("  \"prots\": [").as_deref(), Some("  \"ports\": ["));
        assert_eq!(renamed(&format!("prots: {}", "x".repeat(MAX_LINE))), None);
    }
}
