//! Fills in the templates of every text: those in the code, of rules, of the catalogue and of lessons.
//!
//! `{name}` is a slot, and `{name|default}` one with a default. Other braces, such as those of a `jsonpath` output, stay as they are.
//! `‹singular|plural›` agrees with the nearest number that was filled in before it.

use crate::strings::MASK;

/// Replaces the slots in a single pass, so that no value is read as a template. A slot without a value or a default is left empty.
pub fn fill(template: &str, value: &dyn Fn(&str) -> Option<String>) -> String {
    let mut out = String::with_capacity(template.len() + 16);
    let mut rest = template;
    let mut is_singular = false;
    while let Some((before, after)) = rest.split_once('{')
        && let Some((inside, after)) = after.split_once('}')
    {
        push_inflected(&mut out, before, is_singular);
        rest = after;
        let Some((name, default)) = slot(inside) else {
            out.extend(["{", inside, "}"]);
            continue;
        };
        let value = value(name).filter(|value| default.is_empty() || has_content(value));
        let text = value.as_deref().unwrap_or(default);
        if !text.is_empty() && text.bytes().all(|byte| byte.is_ascii_digit() || byte == b',') {
            is_singular = text == "1";
        }
        out.push_str(text);
    }
    push_inflected(&mut out, rest, is_singular);
    out
}

/// The slots that a template uses, each with whether it has a default.
pub fn slots(template: &str) -> impl Iterator<Item = (&str, bool)> {
    template.split('{').skip(1).filter_map(|part| slot(part.split_once('}')?.0)).map(|(name, default)| (name, !default.is_empty()))
}

/// The name and the default of what is between two braces, if that is a slot.
fn slot(inside: &str) -> Option<(&str, &str)> {
    let (name, default) = inside.split_once('|').unwrap_or((inside, ""));
    let is_name =
        name.starts_with(|c: char| c.is_ascii_lowercase()) && name.bytes().all(|byte| matches!(byte, b'a'..=b'z' | b'0'..=b'9' | b'_'));
    is_name.then_some((name, default))
}

/// Whether a value is more than stray punctuation or a mask. The root path, a wildcard and placeholders count.
fn has_content(value: &str) -> bool {
    value != MASK && value.chars().any(|c| c.is_alphanumeric() || matches!(c, '/' | '*' | '…'))
}

/// Appends `words` with each `‹singular|plural›` resolved.
fn push_inflected(out: &mut String, mut words: &str, is_singular: bool) {
    while let Some((before, after)) = words.split_once('‹')
        && let Some((forms, after)) = after.split_once('›')
        && let Some((singular, plural)) = forms.split_once('|')
    {
        out.push_str(before);
        out.push_str(if is_singular { singular } else { plural });
        words = after;
    }
    out.push_str(words);
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_slots_are_replaced() {
        let values = [("n", "1"), ("p95", "2"), ("name", "{n} ‹a|b›"), ("key", MASK)];
        let value = |name: &str| values.iter().find(|(own, _)| *own == name).map(|(_, value)| (*value).to_owned());
        for (template, expected) in [
            ("{n} ‹pod|pods›, {p95} ‹node|nodes›", "1 pod, 2 nodes"),
            ("{name} {key}", "{n} ‹a|b› <redacted>"),
            ("{host|the host} lacks {key|a key}{port}", "the host lacks a key"),
            ("-o jsonpath={.items[0]} {3} {} {n", "-o jsonpath={.items[0]} {3} {} {n"),
        ] {
            assert_eq!(fill(template, &value), expected);
        }
        assert_eq!(slots("{a} {.b} {c|d}").collect::<Vec<_>>(), [("a", false), ("c", true)]);
    }
}
