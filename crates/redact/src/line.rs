//! Classifies lines for masking.

use porthole_base::command_line::CommandLine;
use porthole_base::command_line::clients::find_client;
use porthole_base::strings::contains_word;

use crate::keys::{Collection, collection, secret_of_key};
use crate::words::extent;

/// `key: value`, as YAML and describe print it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Pair<'a> {
    /// Without quotes.
    pub key: &'a str,
    /// The offset of the key, after any list dashes.
    pub at: usize,
    /// Where the value begins.
    pub value: usize,
}

/// The pair that a line begins with.
pub(super) fn leading_pair(content: &str) -> Option<Pair<'_>> {
    let mut at = 0;
    while content.get(at..)?.starts_with("- ") {
        at += 2 + content.get(at + 2..)?.bytes().take_while(|it| *it == b' ').count();
    }
    let rest = content.get(at..)?;
    let colon = rest
        .match_indices(':')
        .map(|(colon, _)| colon)
        .find(|colon| rest.get(colon + 1..).is_none_or(|it| it.is_empty() || it.starts_with([' ', '\t'])))?;
    let key = rest.get(..colon)?.trim_matches(['"', '\'']);
    let blank = rest.get(colon + 1..)?.bytes().take_while(|it| matches!(it, b' ' | b'\t')).count();
    let named = !key.is_empty() && key.bytes().all(|it| it.is_ascii_alphanumeric() || matches!(it, b'_' | b'-' | b'.' | b'/'));
    let value = rest.get(colon + 1 + blank..)?;
    named.then_some(Pair { key, at, value: content.len() - without_anchor(key, value).len() })
}

/// A YAML value without the `&name` before it. Alone, such a word is an anchor only above a collection; elsewhere it may be a secret.
fn without_anchor<'a>(key: &str, value: &'a str) -> &'a str {
    let (first, rest) = value.split_once(' ').unwrap_or((value, ""));
    let is_anchor = first.strip_prefix('&').is_some_and(is_anchor_name) && (!rest.is_empty() || collection(key).is_some());
    if is_anchor { rest.trim_start() } else { value }
}

fn is_anchor_name(word: &str) -> bool {
    word.starts_with(|c: char| c.is_ascii_alphabetic()) && word.bytes().all(|it| it.is_ascii_alphanumeric() || matches!(it, b'_' | b'-'))
}

/// Whether a line of YAML only names or repeats another value: `- &name`, `- *name`, `<<: *name`.
pub(super) fn is_yaml_reference(content: &str) -> bool {
    let item = content.strip_prefix("- ");
    let value = item.unwrap_or(content).strip_prefix("<<: ").or(item);
    value.and_then(|it| it.strip_prefix(['*', '&'])).is_some_and(is_anchor_name)
}

/// Whether a value is only the header of a YAML block scalar, such as `|` or `>-`.
pub(super) fn is_block_header(value: &str) -> bool {
    value.starts_with(['|', '>']) && value.len() < 4
}

/// Whether a line inside a wrapped string with escapes ends with the key of a secret, so that the next line begins with its value.
pub(super) fn ends_with_secret_key(content: &str) -> bool {
    let key = content.trim_end_matches(['\\', ' ']).strip_suffix(':').and_then(|it| it.rsplit_once("\\n")).map(|(_, key)| key.trim());
    key.is_some_and(|it| !it.contains(' ') && secret_of_key(it).is_some())
}

/// The offset of a line's content, after indentation, quote marks, diff markers and a line number.
pub(super) fn column(line: &str) -> usize {
    let blank = |c: char| matches!(c, ' ' | '\t' | '>' | '|' | '│' | '┃');
    let rest = without_diff_marker(line).trim_start_matches(blank);
    let number = rest.trim_start_matches(|c: char| c.is_ascii_digit());
    if number.len() < rest.len() && (number.starts_with('\t') || number.starts_with(" | ") || number.starts_with(" │ ")) {
        return line.len() - number.trim_start_matches(blank).len();
    }
    line.len() - rest.len()
}

/// A line without the `+`, `-` or `<` of a diff. A dash with one space after it begins an item of a list.
fn without_diff_marker(line: &str) -> &str {
    let Some(rest) = line.strip_prefix(['+', '-', '<']) else { return line };
    let is_indented = rest.starts_with("  ") || rest.starts_with(' ') && !line.starts_with('-');
    if is_indented || rest.strip_suffix(':').and_then(collection).is_some() && !rest.starts_with('-') { rest } else { line }
}

/// Whether a line looks like JSON, as opposed to a log line with a time or level in brackets.
pub(super) fn is_json(content: &str) -> bool {
    let after = |open: char| content.strip_prefix(open).map(str::trim_start);
    after('{').is_some_and(|it| it.is_empty() || it.starts_with(['"', '}']))
        || after('[').is_some_and(|it| it.is_empty() || it.starts_with(['"', '{', '[', ']']))
        || content.starts_with(['}', ']'])
        || content.strip_prefix('"').is_some_and(quoted)
}

/// Whether a quoted string is followed by what JSON allows: a value, a comma, a closing bracket or the end of the line.
fn quoted(rest: &str) -> bool {
    let mut escaped = false;
    let end = rest.bytes().position(|byte| {
        let ends = byte == b'"' && !escaped;
        escaped = byte == b'\\' && !escaped;
        ends
    });
    let Some(after) = end.and_then(|end| rest.get(end + 1..)).map(str::trim) else { return true };
    let value = after.strip_prefix(':').map(|it| it.trim().trim_end_matches(','));
    match value {
        Some(value) => value.starts_with(['"', '{', '[']) || matches!(value, "true" | "false" | "null") || value.parse::<f64>().is_ok(),
        None => after.is_empty() || after.starts_with([',', ']', '}']),
    }
}

/// Whether a word may be a line of base64.
pub(super) fn base64(word: &str) -> bool {
    !word.is_empty() && word.bytes().all(|it| it.is_ascii_alphanumeric() || matches!(it, b'+' | b'/' | b'='))
}

/// The prompt before a command that prints the value of a secret: `kubectl get secret db -o jsonpath='{.data.password}' | base64 -d`.
///
/// Words decide, so that an unknown alias or a command that cannot be parsed counts too.
pub(super) fn prints_secret(content: &str) -> Option<&str> {
    ["jsonpath", "template", "custom-columns", "base64 -d", "base64 --d", "base64 -D"].iter().find(|word| content.contains(**word))?;
    let is_of_unknown_client = || content.contains(" secret") && content.contains(" get ") && content.contains(".data");
    let start = find_client(content).or_else(|| is_of_unknown_client().then(|| typed(content).map_or(0, str::len)))?;
    let (before, command) = content.split_at_checked(start)?;
    // `{.metadata.annotations.api-token}`
    let path = command.split_once("path=").and_then(|(_, it)| it.split(" | ").next()).unwrap_or_default();
    let named = path.split(['{', '}', ' ', '\'', '"', '[', ']', '/']).any(|it| secret_of_key(it).is_some());
    let is_of_secret = contains_word(command, "secret") || CommandLine::parse(command).has_operand("secrets");
    (is_of_secret || named).then(|| typed(before).unwrap_or(before))
}

/// The collection that a command prints as JSON without its key: `-o jsonpath='{.data}'`, `| jq .data`.
pub(super) fn prints_collection(content: &str) -> Option<Collection> {
    let (_, field) = content.trim_end_matches(['}', '\'', '"']).rsplit_once('.')?;
    collection(field).filter(|_| content.contains("jsonpath") || content.contains("jq "))
}

/// Whether a command prints environment variables: `kubectl exec web-1 -- env`.
pub(super) fn prints_variables(content: &str) -> bool {
    let command = content.split(" | ").next().unwrap_or_default().trim_end();
    command.ends_with("printenv") || command.contains("exec ") && command.ends_with(" env")
}

/// The prompt at the start of a line.
pub(super) fn typed(content: &str) -> Option<&str> {
    let end = ["$ ", "# ", "% ", "> ", "❯ "].iter().filter_map(|sign| Some(content.find(sign)? + sign.len())).min()?;
    content.get(..end)
}

/// The extent of a value: the text between its quotes, or the rest of the line.
pub(super) fn whole(content: &str, value: usize) -> (usize, usize) {
    let rest = content.get(value..).unwrap_or_default();
    if rest.starts_with(['"', '\'']) { extent(content, value) } else { (value, content.len()) }
}
