//! A `value:` line of YAML whose `name:` line names a secret: HTTP headers of probes, Helm parameters, variables in a diff.

use crate::hit::Secret;
use crate::keys::{is_secret_name, named_value, variable};
use crate::line::Pair;

/// The name in the current object, if its value may be a secret.
#[derive(Clone, Debug, Default)]
pub(super) struct Siblings {
    /// The column of the `name` key, and the name.
    name: Option<(usize, String)>,
    /// Whether the lines belong to a hunk of a diff, which may begin below `env:`.
    in_hunk: bool,
}

impl Siblings {
    /// Whether the next line must be read.
    pub(crate) fn is_open(&self) -> bool {
        self.name.is_some() || self.in_hunk
    }

    /// Notes where a hunk of a diff begins and ends.
    pub(crate) fn track_hunk(&mut self, line: &str) {
        self.in_hunk = line.starts_with("@@ -") || self.in_hunk && line.starts_with([' ', '+', '-', '\\']);
    }

    /// Reads a line that begins at `column`, with its pair and that pair's value. Returns the kind of secret that the value is.
    pub(crate) fn read(&mut self, column: usize, pair: Option<Pair<'_>>, value: &str) -> Option<Secret> {
        // The dash of the next item, or any line further left, ends the object.
        self.name = self.name.take().filter(|(at, _)| column >= *at);
        let Pair { key, at, .. } = pair?;
        if key.eq_ignore_ascii_case("name") || matches!(key, "key" | "path") {
            if is_secret_name(value) || self.in_hunk && is_variable_name(value) {
                self.name = Some((column + at, value.to_owned()));
            } else if key != "path" {
                self.name = self.name.take().filter(|(name_at, _)| *name_at != column + at);
            }
            return None;
        }
        let (_, name) = self.name.as_ref().filter(|(name_at, _)| *name_at == column + at && key.eq_ignore_ascii_case("value"))?;
        if self.in_hunk && is_variable_name(name) { variable(name, value) } else { named_value(name, value) }
    }
}

fn is_variable_name(name: &str) -> bool {
    !name.is_empty() && name.bytes().all(|it| matches!(it, b'A'..=b'Z' | b'0'..=b'9' | b'_'))
}
