//! Rewrites a field on its line, in the style in which the user wrote it.

use std::ops::Range;

use crate::result::edit::scalars::{Field, Scalar, is_typed};

/// Fields in which a number in quotes would be the name of a port.
const PORTS: [&str; 6] = ["port", "targetPort", "containerPort", "servicePort", "nodePort", "number"];

/// The only item, or `None` if there are several: a line with two matching fields is ambiguous.
pub(super) fn only<T>(mut items: impl Iterator<Item = T>) -> Option<T> {
    items.next().filter(|_| items.next().is_none())
}

fn splice(line: &str, range: Range<usize>, text: &str) -> Option<String> {
    Some([line.get(..range.start)?, text, line.get(range.end..)?].concat())
}

/// Replaces the whole value.
pub(super) fn set(line: &str, field: Field<'_>, new: &str) -> Option<String> {
    let old = field.value?;
    let is_port = field.key.is_some_and(|it| PORTS.contains(&it.text())) && new.parse::<u16>().is_ok();
    let is_quoted = new.len() > 1 && new.starts_with('"') && new.ends_with('"');
    let quote = if is_port || is_quoted {
        ""
    } else if new.contains(['"', '\'', '\\']) {
        return None;
    } else if !old.quote().is_empty() {
        old.quote()
    } else if is_typed(new) {
        // A string stays a string.
        if is_typed(old.raw) { "" } else { "\"" }
    } else if field.is_json() || needs_quotes(new, field.in_flow) {
        "\""
    } else {
        ""
    };
    splice(line, old.from..old.end(), &[quote, new, quote].concat())
}

fn needs_quotes(text: &str, in_flow: bool) -> bool {
    let has_mark = text.starts_with(['*', '&', '!', '%', '@', '#', '|', '>', '{', '[', '`', ' ']) || text.ends_with([':', ' ']);
    text.is_empty() || has_mark || text.contains(": ") || text.contains(" #") || in_flow && text.contains([',', '[', ']', '{', '}'])
}

/// The places in the line at which `part` is a whole word of the value.
pub(super) fn occurrences(value: Scalar<'_>, part: &str) -> Vec<Range<usize>> {
    let is_word = |c: char| c.is_alphanumeric() || matches!(c, '-' | '_');
    let is_whole = |at: &usize| {
        let continues_left = part.starts_with(is_word) && value.raw.get(..*at).is_some_and(|it| it.ends_with(is_word));
        let continues_right = part.ends_with(is_word) && value.raw.get(at + part.len()..).is_some_and(|it| it.starts_with(is_word));
        !part.is_empty() && !continues_left && !continues_right
    };
    value.raw.match_indices(part).map(|(at, _)| at).filter(is_whole).map(|at| value.from + at..value.from + at + part.len()).collect()
}

/// Replaces a part of a value.
pub(super) fn replace(line: &str, part: Range<usize>, new: &str) -> Option<String> {
    splice(line, part, new).filter(|_| !new.contains(['"', '\'', '\\']))
}

pub(super) fn rename(line: &str, field: Field<'_>, new: &str) -> Option<String> {
    let key = field.key?;
    splice(line, key.from..key.end(), &[key.quote(), new, key.quote()].concat())
}

/// Adds a field after `sibling`.
pub(super) fn add(line: &str, sibling: Field<'_>, key: &str, value: &str) -> Option<Vec<String>> {
    let (start, end) = (sibling.key?.from, sibling.value?.end());
    let entry = if !sibling.is_json() {
        format!("{key}: {value}")
    } else if value.starts_with('"') || is_typed(value) || matches!(value, "{}" | "[]") {
        format!("\"{key}\": {value}")
    } else if value.starts_with(['{', '[', '\'']) {
        return None;
    } else {
        format!("\"{key}\": \"{value}\"")
    };
    if sibling.in_flow {
        return Some(vec![splice(line, end..end, &format!(", {entry}"))?]);
    }
    let (lead, has_comma) = layout(line, sibling)?;
    let indent = line.get(..start)?.replace('-', " ");
    let comma = if has_comma { "," } else { "" };
    let needs_comma = sibling.is_json() && !has_comma && !lead.contains('-');
    Some(vec![splice(line, end..end, if needs_comma { "," } else { "" })?, format!("{indent}{entry}{comma}")])
}

pub(super) fn remove(line: &str, field: Field<'_>) -> Option<Vec<String>> {
    if field.in_flow {
        let (before, after) = (line.get(..field.key.or(field.value)?.from)?, line.get(field.value?.end()..)?);
        let rest = match after.trim_start().strip_prefix(',') {
            Some(next) => [before, next.trim_start()],
            None => [before.trim_end().strip_suffix(',').unwrap_or(before), after],
        };
        return Some(vec![rest.concat()]);
    }
    let (lead, has_comma) = layout(line, field)?;
    if lead.contains('-') {
        // The other fields of the item still need the dash.
        return Some(field.key.map(|_| lead.trim_end().to_owned()).into_iter().collect());
    }
    // Without the last entry of a JSON object or list, the comma on the line above would be an error.
    (has_comma || field.key.is_some() && !field.is_json()).then(Vec::new)
}

/// The indentation with its dashes, and whether a comma follows; `None` unless the field is alone on its line and ends there.
fn layout<'a>(line: &'a str, field: Field<'_>) -> Option<(&'a str, bool)> {
    let value = field.value?;
    let (lead, after) = (line.get(..field.key.unwrap_or(value).from)?, line.get(value.end()..)?.trim());
    let is_alone = lead.chars().all(|it| matches!(it, ' ' | '\t' | '-')) && (matches!(after, "" | ",") || after.starts_with('#'));
    let continues = value.raw.starts_with(['|', '>']) || value.raw.ends_with([',', '}', ']']);
    (is_alone && !continues).then_some((lead, after == ","))
}
