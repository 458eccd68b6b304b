//! Secrets in objects that are printed on one line: Go structs and maps, flow YAML, Python and Java objects, JSON inside a message.
//!
//! These syntaxes share keys, values and brackets, so one pass reads them all:
//!
//! ```text
//! Env:[]EnvVar{EnvVar{Name:DB_URL,Value:…,},}     stringData:map[port:5432 db:…]     [{name: X-Api-Key, value: …}]
//! ```

use crate::endpoints;
use crate::hit::{Finds, Secret};
use crate::keys::{Collection, collection, entry, is_harmless_value, named_value, variable};
use crate::words::extent;

/// The longest Go type between a key and its bracket, such as `map[string]interface {}`.
const MAX_TYPE_LEN: usize = 40;
/// The fields that can follow `value` in an object with a name and a value.
const FIELDS_AFTER_VALUE: [&str; 6] = ["valueFrom", "value_from", "name", "forceString", "effect", "additionalProperties"];

/// The position of the reader in the nesting.
#[derive(Default)]
struct Reader<'a> {
    depth: usize,
    /// The collection that is being read, and the depth inside its brackets.
    inside: Option<(Collection, usize)>,
    /// The `name` of the current object.
    name: &'a str,
}

/// Finds the values of environment variables, Secret data, and values whose `name` field names a secret.
pub(super) fn find(text: &str, finds: &mut Finds<'_>) {
    read(Reader::default(), text, finds);
}

/// Like [`find`], for a flow-style item below `env:`: `- {name: A, value: b}`.
pub(super) fn find_in_variable(text: &str, finds: &mut Finds<'_>) {
    read(Reader { inside: Some((Collection::Env, 1)), ..Reader::default() }, text, finds);
}

fn read<'a>(mut reader: Reader<'a>, text: &'a str, finds: &mut Finds<'_>) {
    let mut at = 0;
    while let Some(byte) = text.as_bytes().get(at) {
        at = match byte {
            b'{' | b'[' | b'(' => reader.open(text, at, finds),
            b'}' | b']' | b')' => {
                reader.inside = reader.inside.filter(|(_, depth)| *depth < reader.depth);
                reader.depth = reader.depth.saturating_sub(1);
                reader.name = "";
                at + 1
            }
            b':' | b'=' => reader.pair(text, at, finds).max(at + 1),
            _ => at + 1,
        };
    }
}

impl<'a> Reader<'a> {
    /// Enters a bracket and returns where to continue.
    fn open(&mut self, text: &str, at: usize, finds: &mut Finds<'_>) -> usize {
        self.depth += 1;
        if self.inside.is_none() && text.get(..at).is_some_and(|it| it.ends_with("EnvVar")) {
            self.inside = Some((Collection::Env, self.depth));
        }
        if let Some((name, from, to)) = positional_variable(text, at)
            && let Some(kind) = variable(name, text.get(from..to).unwrap_or_default())
        {
            finds.push(from, to, kind);
            return to;
        }
        at + 1
    }

    /// Reads the pair whose separator is at `at` and returns where to continue.
    fn pair(&mut self, text: &'a str, at: usize, finds: &mut Finds<'_>) -> usize {
        let Some(key) = key_before(text, at) else { return at };
        let start = at + 1 + text.bytes().skip(at + 1).take_while(|it| matches!(it, b' ' | b'>')).count();
        let assignment = text.as_bytes().get(at) == Some(&b'=');
        if let Some(bracket) = bracket_after_type(text, start) {
            return self.nested(text, key, assignment, bracket, finds);
        }
        let is = |word: &str| key.eq_ignore_ascii_case(word);
        let inside = self.inside.map(|(collection, _)| collection);
        let in_map = self.inside.is_some_and(|(collection, depth)| collection != Collection::Env || depth == self.depth);
        if inside != Some(Collection::Data) && (is("name") || is("key") || is("path")) {
            let (from, to) = name_extent(text, start);
            self.name = text.get(from..to).unwrap_or_default();
            return start;
        }
        let is_value = is("value") && inside != Some(Collection::Data) && (inside.is_some() || !self.name.is_empty());
        if !is_value && !in_map {
            return start;
        }
        let (from, to) = if self.depth == 0 { extent(text, start) } else { value_extent(text, start, is_value) };
        let value = text.get(from..to).unwrap_or_default();
        let kind = match inside {
            Some(Collection::Env) if is_value => variable(self.name, value),
            Some(collection) => entry(collection, key, value),
            None => named_value(std::mem::take(&mut self.name), value),
        };
        if let Some(kind) = kind {
            endpoints::push(if is_value { self.name } else { key }, value, from, kind, finds);
        }
        to
    }

    /// Enters the list or map that is the value of `key` and returns where to continue.
    fn nested(&mut self, text: &str, key: &str, assignment: bool, bracket: usize, finds: &mut Finds<'_>) -> usize {
        let rest = text.get(bracket + 1..).unwrap_or_default();
        match self.inside {
            // The data of a ControllerRevision is the template of a pod.
            Some((Collection::Data, _)) if key == "spec" => self.inside = None,
            // Go prints the bytes of a Secret as numbers.
            Some((Collection::Data, _)) if rest.starts_with(|c: char| c.is_ascii_digit()) => {
                let length = rest.bytes().take_while(|it| it.is_ascii_hexdigit() || b"x, ".contains(it)).count();
                finds.push(bracket + 1, bracket + 1 + length, Secret::Data);
            }
            Some(_) => {}
            None => {
                let is_list = text.as_bytes().get(bracket) == Some(&b'[') && !text.get(..bracket).is_some_and(|it| it.ends_with("map"));
                // Applications log any payload as `data={…}`.
                let applies = |it: &Collection| *it == Collection::Env || !(is_list || assignment && key == "data");
                self.inside = collection(key).filter(applies).map(|it| (it, self.depth + 1));
            }
        }
        bracket
    }
}

fn is_key_byte(byte: u8) -> bool {
    byte.is_ascii_alphanumeric() || matches!(byte, b'_' | b'-' | b'.')
}

/// The key before a separator, without its quotes. The keys of `managedFields` (`f:env`) are not fields.
fn key_before(text: &str, separator: usize) -> Option<&str> {
    let left = text.get(..separator)?.trim_end_matches(['"', '\'', '\\']);
    let (before, key) = left.split_at_checked(left.len() - left.bytes().rev().take_while(|it| is_key_byte(*it)).count())?;
    let managed = before.strip_suffix("f:").is_some_and(|it| !it.ends_with(char::is_alphanumeric));
    (!key.is_empty() && !managed).then_some(key)
}

/// The position of the bracket that opens a value, after its Go type if it has one: `[`, `map[`, `[]v1.EnvVar{`, `map[string][]uint8{`.
fn bracket_after_type(text: &str, start: usize) -> Option<usize> {
    let rest = text.get(start..)?;
    if rest.starts_with("map[string]") || rest.starts_with("[]") {
        let name = rest.bytes().take(MAX_TYPE_LEN).take_while(|it| is_key_byte(*it) || b"[]*".contains(it)).count();
        let after = rest.get(name..)?;
        let after = after.strip_prefix(" {}").unwrap_or(after);
        if after.starts_with('{') {
            return Some(text.len() - after.len());
        }
    }
    let rest = rest.strip_prefix("map").filter(|it| it.starts_with('[')).unwrap_or(rest);
    rest.starts_with(['{', '[']).then_some(text.len() - rest.len())
}

/// The extent of the name in a `name` field, which may be quoted.
fn name_extent(text: &str, start: usize) -> (usize, usize) {
    let from = start + text.bytes().skip(start).take_while(|it| b"\\\"'".contains(it)).count();
    (from, from + text.bytes().skip(from).take_while(|it| is_key_byte(*it) || *it == b'/').count())
}

/// The extent of a value in brackets. An unquoted value may contain spaces; it ends before the next key or the closing bracket.
fn value_extent(text: &str, start: usize, is_value_field: bool) -> (usize, usize) {
    let rest = text.get(start..).unwrap_or_default();
    if rest.trim_start_matches('\\').starts_with(['"', '\'']) {
        return extent(text, start);
    }
    // Go prints nothing for an empty string, and the caller has skipped the space after it.
    if rest.starts_with("ValueFrom:") {
        return (start, start);
    }
    let mut depth = 0_usize;
    for (at, byte) in rest.bytes().enumerate() {
        let after = || rest.get(at + 1..).unwrap_or_default();
        let ends = match byte {
            b'{' | b'[' | b'(' => {
                depth += 1;
                false
            }
            b'}' | b']' | b')' if depth > 0 => {
                depth -= 1;
                false
            }
            b'}' | b']' | b')' => after().bytes().next().is_none_or(|it| b" ,:}])\"'\\".contains(&it)),
            b',' | b' ' => {
                let next = after().strip_prefix(' ').unwrap_or(after());
                let (key, separator) = next.split_at_checked(next.bytes().take_while(|it| is_key_byte(*it)).count()).unwrap_or_default();
                let is_key = !key.is_empty() && (separator.starts_with(':') || byte == b',' && separator.starts_with('='));
                let is_field = FIELDS_AFTER_VALUE.iter().any(|it| key.eq_ignore_ascii_case(it));
                is_key && (is_field || !is_value_field && depth == 0) || depth == 0 && next.starts_with('}')
            }
            _ => false,
        };
        if ends {
            return (start, start + at);
        }
    }
    (start, text.len())
}

/// The name and the extent of the value in `{DB_URL postgres://db nil}`, which is how Go's `%v` prints an environment variable.
fn positional_variable(text: &str, bracket: usize) -> Option<(&str, usize, usize)> {
    let rest = text.get(bracket..)?.strip_prefix('{')?;
    let length = rest.bytes().take_while(|it| matches!(it, b'A'..=b'Z' | b'0'..=b'9' | b'_')).count();
    let (name, rest) = rest.split_at_checked(length).filter(|_| length > 1)?;
    let rest = rest.strip_prefix(' ')?;
    let fields = rest.get(..rest.find(['{', '}'])?)?;
    let value = fields.strip_suffix(" nil").or_else(|| fields.strip_suffix(" <nil>")).filter(|it| !is_harmless_value(it))?;
    let from = text.len() - rest.len();
    Some((name, from, from + value.len()))
}
