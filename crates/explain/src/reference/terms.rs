//! Finds the terms in prose that link to reference entries.

use std::sync::OnceLock;

use porthole_base::order::SharedSort;

use crate::reference::{Group, topics};

/// Entries whose names are everyday words, which usually mean something else in a sentence.
const EVERYDAY: [&str; 10] =
    ["add-on", "autoscaling", "cluster", "delivery", "logging", "management", "metrics", "monitoring", "security", "storage"];

/// The names to link, longest first, each with its entry id.
fn terms() -> &'static [(&'static str, &'static str)] {
    static TERMS: OnceLock<Vec<(&str, &str)>> = OnceLock::new();
    TERMS.get_or_init(|| {
        // `Running` can start any sentence, but `CrashLoopBackOff` is always a term.
        let is_camel_case = |name: &str| name.chars().skip(1).any(char::is_uppercase);
        let linkable = topics().iter().filter(|it| !EVERYDAY.contains(&it.id.as_str()));
        let mut terms: Vec<(&str, &str)> = linkable
            .flat_map(|it| it.names.iter().map(move |name| (it, name)))
            .filter(|(it, name)| matches!(it.group, Group::Parts | Group::Objects) || is_camel_case(name))
            .map(|(it, name)| (name.as_str(), it.id.as_str()))
            .collect();
        terms.order_by_key(|(name, _)| usize::MAX - name.len());
        terms
    })
}

/// Splits a text into pieces, each with the id of the entry that it links to. Entries in `seen` are not linked again.
pub fn linked<'a>(text: &'a str, seen: &mut Vec<&'static str>) -> Vec<(&'a str, Option<&'static str>)> {
    let mut pieces = Vec::new();
    let (mut from, mut at) = (0, 0);
    while let Some(letter) = text.get(at..).and_then(|it| it.chars().next()) {
        let begins = !letter.is_ascii() || !text.get(..at).is_some_and(|it| it.ends_with(in_name));
        let found = terms().iter().filter(|_| begins).find_map(|(name, id)| Some((length(text.get(at..)?, name)?, *id)));
        let Some((length, id)) = found else {
            at += letter.len_utf8();
            continue;
        };
        if !seen.contains(&id) {
            seen.push(id);
            pieces.extend([(text.get(from..at).unwrap_or_default(), None), (text.get(at..at + length).unwrap_or_default(), Some(id))]);
            from = at + length;
        }
        at += length;
    }
    pieces.push((text.get(from..).unwrap_or_default(), None));
    pieces
}

/// Whether a character continues a name, so that `etcd` is not matched inside `kube-etcd` or `/etcd`.
fn in_name(letter: char) -> bool {
    letter.is_ascii_alphanumeric() || matches!(letter, '-' | '_' | '.' | '/')
}

/// The length of `name` at the start of `text`. Also accepts a capitalised first letter and a plural `s`.
fn length(text: &str, name: &str) -> Option<usize> {
    let (first, rest) = (name.chars().next()?, text.get(name.len()..)?);
    let begins = text.starts_with(first) || text.starts_with(first.to_ascii_uppercase());
    if !begins || text.get(first.len_utf8()..name.len()) != name.get(first.len_utf8()..) {
        return None;
    }
    let ends = |rest: &str| !rest.starts_with(|it: char| in_name(it) && it != '.');
    if !name.ends_with(|it: char| it.is_ascii()) || ends(rest) {
        return Some(name.len());
    }
    rest.strip_prefix('s').filter(|rest| ends(rest)).map(|_| name.len() + 1)
}
