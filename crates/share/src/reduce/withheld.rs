//! Leaves out the values of changed scripts and annotations. A report needs only that they differ.

use std::cell::LazyCell;

use porthole_base::strings::WITHHELD;
use porthole_model::comparison::stated_differences;

use crate::draft::Draft;
use crate::reduce::Edit;
use crate::reduce::outline::{Edits, Marks, Outline};
use crate::story;

/// `None` if there is no such value, or an incident depends on the rest of one. The two revisions still differ afterwards.
pub(crate) fn with_details_withheld(draft: &Draft) -> Option<Draft> {
    let outline = LazyCell::new(|| Outline::new(draft));
    let mut edits = Vec::new();
    let differences = draft.report.clusters().into_iter().flat_map(|(cluster, _)| stated_differences(cluster));
    for difference in differences.filter(|difference| difference.is_free_text) {
        for (values, placeholder) in [(difference.before, format!("old {WITHHELD}")), (difference.after, format!("new {WITHHELD}"))] {
            let lines = values.iter().filter_map(|seen| outline.line_of(seen.span));
            edits.extend(lines.filter_map(|at| with_value(&outline.lines, at, &placeholder)));
        }
    }
    edits.first()?;
    let (payload, origins) = outline.render(&Edits::new(outline.lines.len()).with(edits.iter()), &Marks::default());
    Some(Draft::new(payload, origins)).filter(|withheld| story::of_incidents(&withheld.report) == story::of_incidents(&draft.report))
}

/// Gives the field or list item on a line, in YAML or JSON, another value.
fn with_value(lines: &[&str], at: usize, value: &str) -> Option<Edit> {
    let (first, rest) = lines.get(at..)?.split_first()?;
    let indent = |line: &str| line.len() - line.trim_start().len();
    let text = first.trim_start();
    let is_key = |key: &&str| !key.contains([' ', '\\']) && key.starts_with('"') == key.ends_with('"');
    let key = text.split_once(": ").map(|(key, _)| key).filter(is_key);
    let start = if text.starts_with("- ") { "- ".to_owned() } else { key.map_or_else(String::new, |key| format!("{key}: ")) };
    let comma = if text.ends_with("\",") && text.starts_with('"') { "," } else { "" };
    let continued = rest.iter().take_while(|line| line.is_empty() || indent(line) > indent(first)).count();
    Some(Edit::rewrite(at..at + 1 + continued, format!("{}{start}\"{value}\"{comma}", " ".repeat(indent(first)))))
}
