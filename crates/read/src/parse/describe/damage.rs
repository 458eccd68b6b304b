//! Finds the damage in a description that could not be repaired, so that a lost state is never taken for a healthy one.

use porthole_base::span::Span;

use crate::ingest::clean::indent;
use crate::parse::describe::keys::{CONTAINER, STATE, split_key};
use crate::parse::issue::Issue;
use crate::parse::issue::damage::{shows_failure, stray_line, unused_failure};
use crate::parse::objects::yaml_manifest::is_omission;
use crate::parse::outline::Field;

/// The indentation of a container's name.
const NAME_DEPTH: usize = 2;
/// The indentation of a container's fields.
const CONTAINER_DEPTH: usize = 4;
/// How many stray lines in a row are skipped.
const MAX_STRAY_LINES: usize = 6;

/// Blanks the lines at the left edge between two fields of a container, which would end it. Returns an issue for the first.
pub(super) fn remove_stray_lines(lines: &mut [String], spans: &[Span], base: usize) -> Option<Issue> {
    let is_deep = |line: &str| indent(line) >= base + CONTAINER_DEPTH;
    let is_field = |line: &str| split_key(line.trim_start()).is_some_and(|(key, _)| CONTAINER.contains(&key) || STATE.contains(&key));
    // After an omission, the fields may be those of another container.
    let is_stray = |line: &&String| {
        indent(line) <= base + 1 && split_key(line.trim_start()).is_none() && !line.contains("..") && line.contains(char::is_alphanumeric)
    };
    let mut first = None;
    for at in 1..lines.len() {
        let count = lines.iter().skip(at).take(MAX_STRAY_LINES).take_while(is_stray).count();
        let is_inside = || {
            lines.get(at - 1).is_some_and(|line| is_deep(line) && is_field(line))
                && lines.get(at + count).is_some_and(|line| is_deep(line) && is_field(line))
        };
        if count > 0 && is_inside() {
            lines.iter_mut().skip(at).take(count).for_each(String::clear);
            first = first.or(spans.get(at));
        }
    }
    first.map(|span| Issue { span: *span, message: stray_line() })
}

/// Blanks the indented marks of an omission before the name of a container or a volume. They would be taken for its parent.
pub(super) fn remove_omissions(lines: &mut [String], base: usize) {
    let mut is_before_name = false;
    for line in lines.iter_mut().rev() {
        if is_before_name && (base + 1..=base + NAME_DEPTH).contains(&indent(line)) && !line.contains(':') && is_omission(line) {
            line.clear();
        } else {
            is_before_name = indent(line) == base + NAME_DEPTH && line.trim_end().ends_with(':');
        }
    }
}

/// An issue for the first failure of a pod that is not the state of one of its containers.
pub(super) fn misplaced_failure(fields: &[Field]) -> Option<Issue> {
    let is_state = |field: &&Field| matches!(field.key.as_str(), "State" | "Last State");
    let found = fields.iter().filter(|it| !matches!(it.key.as_str(), "Events" | "Reason" | "Message")).find_map(|section| {
        if !section.key.ends_with("Containers") {
            return failure(section);
        }
        section.children.iter().flat_map(|container| &container.children).filter(|it| !is_state(it)).find_map(failure)
    });
    found.map(|span| Issue { span, message: unused_failure() })
}

fn failure(field: &Field) -> Option<Span> {
    let is_reason = field.raw.contains("Reason:") && shows_failure(&field.raw);
    is_reason.then_some(field.span).or_else(|| field.children.iter().find_map(failure))
}
