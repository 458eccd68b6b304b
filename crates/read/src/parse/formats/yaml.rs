//! Objects in YAML: `kubectl get -o yaml`, manifests, and fragments of them.
//!
//! ```text
//! apiVersion: v1
//! kind: Pod
//! metadata:
//!   name: web-1
//! ```

use crate::ingest::clean::indent;
use crate::ingest::window::Lookahead;
use crate::parse::format::{Context, Format, Opened};
use crate::parse::objects::answer::holds_error;
use crate::parse::objects::yaml_key::split_yaml_key;
use crate::parse::objects::yaml_lines::YamlLines;
use crate::parse::objects::yaml_manifest::is_mistyped_key;

pub(crate) const FORMAT: Yaml = Yaml;

/// The entry in `formats!`.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Yaml;

/// Keys with which an object or a fragment begins.
const FIRST_KEYS: &[&str] = &[
    "apiVersion",
    "kind",
    "items",
    "metadata",
    "spec",
    "status",
    "containerStatuses",
    "state",
    "lastState",
    "terminated",
    "clientVersion",
    "serverVersion",
];
/// How many lines ahead are searched for a second key of an object.
const LOOKAHEAD: usize = 8;

impl Format for Yaml {
    fn matches(&self, look: Lookahead<'_>, context: &Context) -> bool {
        if !context.asked.may_show_manifests() {
            return false;
        }
        let mark = look.text(0).trim_end() == "---";
        let first = look.text(usize::from(mark)).trim_start();
        let second = look.text(usize::from(mark) + 1);
        if first.starts_with("api") && second.trim_start().starts_with("kind: ") && is_mistyped_key(first, second) {
            return true;
        }
        let first = first.strip_prefix("- ").unwrap_or(first);
        let Some((name, value)) = split_yaml_key(first) else { return false };
        if !FIRST_KEYS.contains(&name) {
            return !mark && is_status_fragment(look, name, value);
        }
        let follows = |at: usize| split_yaml_key(look.text(at).trim_start().trim_start_matches("- ")).is_some();
        // `status: ok` occurs in any text; an object has more fields below.
        let has_more_keys = (1..look.len().min(LOOKAHEAD)).filter(|at| follows(*at)).count() >= 2;
        matches!(name, "apiVersion" | "kind") && !value.trim().is_empty() && has_more_keys || value.trim().is_empty() && has_more_keys
    }

    fn open(&self, look: Lookahead<'_>, context: &Context) -> Opened {
        Opened::Lines(Box::new(YamlLines::new(look, context)))
    }
}

/// Whether a section or list item starts here that holds a condition or a field with an error. `name` and `value` are its first field.
fn is_status_fragment(look: Lookahead<'_>, name: &str, value: &str) -> bool {
    let opens = value.trim().is_empty() || look.text(0).trim_start().starts_with("- ");
    if !opens || !name.starts_with(|c: char| c.is_ascii_lowercase()) {
        return false;
    }
    let depth = indent(look.text(0));
    let is_inside = |line: &&str| indent(line) > depth || indent(line) == depth && line.trim_start().starts_with("- ");
    let lines = (1..look.len().min(LOOKAHEAD)).map(|at| look.text(at)).take_while(is_inside);
    lines.filter_map(|line| split_yaml_key(line.trim_start().trim_start_matches("- "))).any(|(key, value)| {
        let is_condition = key == "status" && matches!(value.trim().trim_matches(['"', '\'']), "True" | "False" | "Unknown");
        is_condition || holds_error(key) && value.trim().contains(' ')
    })
}
