//! Finds the descriptions and objects of a text by the shape of their lines.

use std::ops::Range;

use crate::ingest::prompt::prompted;
use crate::ingest::repair::Line;

/// The format of a section.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Form {
    Describe,
    Yaml,
    Json,
}

/// Keys with which YAML begins.
const YAML_STARTS: [&str; 7] = ["apiVersion:", "- apiVersion:", "kind:", "metadata:", "items:", "spec:", "status:"];
/// Maximum length of a key in a description.
const MAX_KEY: usize = 48;

/// The form and the lines of the first section. It ends at a command, a fence, a table or a new paragraph.
pub(super) fn next_section(lines: &[Line<'_>]) -> Option<(Form, Range<usize>)> {
    let (start, form) = lines.iter().enumerate().find_map(|(at, line)| Some((at, form_of(line.text.trim_ascii())?)))?;
    let mut end = start + 1;
    for (at, line) in lines.iter().enumerate().skip(end).filter(|(_, line)| !line.is_blank()) {
        let text: &str = &line.text;
        if !text.starts_with("  ") && ends(form, text, at > end) {
            break;
        }
        end = at + 1;
        if form == Form::Json && text.trim_ascii_end() == "}" && lines.get(start + 1).is_some_and(|it| it.text.starts_with(' ')) {
            break;
        }
    }
    Some((form, start..end))
}

fn form_of(text: &str) -> Option<Form> {
    match text.as_bytes().first()? {
        b'{' | b'[' => (text.len() == 1 || text.starts_with("{\"apiVersion\":") || text.starts_with("{\"kind\":")).then_some(Form::Json),
        b'A'..=b'Z' => is_describe_key(text).then_some(Form::Describe),
        b'a'..=b'z' | b'-' => YAML_STARTS.iter().any(|start| text.starts_with(start)).then_some(Form::Yaml),
        _ => None,
    }
}

/// Whether a line at the left edge is no longer part of the section.
fn ends(form: Form, text: &str, follows_blank: bool) -> bool {
    let is_own = match form {
        Form::Describe => is_describe_key(text),
        Form::Yaml => yaml_key(text.trim_start().trim_start_matches("- ")).is_some() || text.starts_with("---"),
        Form::Json => text.trim_start().starts_with(['"', '{', '}', '[', ']']),
    };
    let is_other_form = || match form {
        Form::Describe => text.starts_with("apiVersion: "),
        Form::Yaml | Form::Json => text.starts_with("Name:  "),
    };
    // The values of a ConfigMap follow `====` at the left edge.
    let is_other_output = || ["```", "~~~", "====", "NAME  ", "NAMESPACE  ", "LAST SEEN  "].iter().any(|it| text.starts_with(it));
    // The rest of a probe's line begins like the prompt of root.
    let is_command = || !text.starts_with("#success=") && !text.starts_with("#failure=") && prompted(text).is_some();
    is_other_form() || !is_own && (follows_blank || is_other_output() || is_command())
}

/// Whether a line is `Key:` alone or with an aligned value. A single space after the colon is more typical of a message.
pub(super) fn is_describe_key(text: &str) -> bool {
    let length = text.bytes().take(MAX_KEY).take_while(|it| it.is_ascii_alphabetic() || b" -()".contains(it)).count();
    let Some((key, value)) = text.split_at_checked(length).and_then(|(key, rest)| Some((key, rest.strip_prefix(':')?))) else {
        return false;
    };
    key.starts_with(|c: char| c.is_ascii_uppercase())
        && !key.contains("  ")
        && (value.trim_ascii().is_empty() || value.starts_with("  ") || value.starts_with('\t'))
}

/// The key and the value of a line of a YAML map.
pub(super) fn yaml_key(text: &str) -> Option<(&str, &str)> {
    let length = text.bytes().take_while(|it| it.is_ascii_alphanumeric() || b"-_./".contains(it)).count();
    let (key, rest) = text.split_at_checked(length)?;
    let value = rest.strip_prefix(':')?;
    (!key.is_empty() && (value.is_empty() || value.starts_with(' '))).then(|| (key, value.trim()))
}
