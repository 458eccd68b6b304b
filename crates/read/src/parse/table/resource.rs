//! The resource of a table and how certain it is: from corrections, columns, the command and the file name.

use porthole_base::i18n::Phrase;
use porthole_base::kind::Kind;
use porthole_base::phrase;

use crate::parse::format::{Context, MatchCertainty};
use crate::parse::table::header::Header;
use crate::parse::table::kinds::{identify, printed};

/// The resource of a table.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Resource {
    /// Plural name; empty if unknown.
    pub name: String,
    /// How certain it is.
    pub certainty: MatchCertainty,
    /// Other possible resources.
    pub doubt: Option<Phrase>,
    /// Whether it shows usage, as `kubectl top` does.
    pub usage: bool,
}

/// Words that distinguish two kinds with the same columns by their first row.
const WORDS: &[(&str, &[&str])] =
    &[("namespaces", &["Active", "Terminating"]), ("nodes", &["Ready", "NotReady", "Ready,SchedulingDisabled"])];

/// Whether the columns alone identify the kind. Common columns, and those of custom resources with many columns, do not.
fn is_distinctive(resource: &str) -> bool {
    matches!(resource, "pods" | "nodes" | "events")
        || matches!(Kind::parse(resource), Kind::Other(_)) && printed().any(|it| it.resource == resource && it.always().count() > 3)
}

pub(super) fn is_custom(resource: &str) -> bool {
    matches!(Kind::parse(resource), Kind::Other(_)) && !printed().any(|it| it.resource == resource)
}

/// Many custom resources have NAME, STATUS, VERSION and AGE, as nodes had before they got ROLES. Nodes always began with their STATUS.
fn may_be_nodes(columns: &[&str], row: &str, context: &Context) -> bool {
    // Other programs list versions and roles too, with words of their own for the status.
    let has_status = ["Ready", "Unknown", "…"].iter().any(|word| row.contains(word)) || !row.contains(char::is_numeric);
    if !has_status && !columns.ends_with(&["ROLES", "AGE", "VERSION"]) && !columns.contains(&"INTERNAL-IP") {
        return false;
    }
    let is_old_table = matches!(columns, ["NAME", "STATUS" | "LABELS", ..]) && !context.asked.resource().is_some_and(is_custom);
    is_old_table || columns.contains(&"ROLES")
}

/// Determines the resource. `row` is the first row.
pub(crate) fn resource(header: &Header, row: &str, context: &Context) -> Resource {
    let columns: Vec<&str> = header.columns.iter().map(|column| column.name.as_str()).collect();
    let usage = columns.iter().any(|column| column.starts_with("CPU(cores)"));
    let certain = |name: &str| Resource { name: name.to_owned(), certainty: MatchCertainty::Certain, doubt: None, usage };
    if let Some(corrected) = context.correction.as_ref().and_then(|it| it.resource.as_deref()) {
        return certain(corrected);
    }
    let mut fitting = identify(&columns);
    fitting.retain(|it| *it != "nodes" || usage || may_be_nodes(&columns, row, context));
    if let Some(requested) = fitting.iter().find(|it| context.asked.resources.iter().any(|requested| requested == **it)) {
        return certain(requested);
    }
    match (fitting.as_slice(), context.asked.resource()) {
        // Columns are better evidence than the command, except for custom resources, whose columns may match any kind.
        ([one], Some(requested)) if !is_custom(requested) || is_distinctive(one) => certain(one),
        ([one], None) => certain(one),
        ([] | [_], Some(requested)) => certain(requested),
        ([], None) => Resource { certainty: MatchCertainty::Guessed, ..certain("") },
        (several, requested) => {
            let in_row = |words: &&[&str]| row.split_whitespace().any(|word| words.contains(&word));
            let by_word = WORDS.iter().find(|(name, words)| several.contains(name) && in_row(words));
            // A row without any of these words belongs to another kind.
            let possible: Vec<&'static str> =
                several.iter().copied().filter(|it| row.trim().is_empty() || WORDS.iter().all(|(name, _)| name != it)).collect();
            match (by_word, requested) {
                (_, Some(requested)) if is_custom(requested) => certain(requested),
                (Some((name, _)), _) => certain(name),
                (None, Some(requested)) => certain(requested),
                (None, None) if possible.is_empty() => Resource { certainty: MatchCertainty::Guessed, ..certain("") },
                (None, None) => doubtful(&possible, &context.path, usage),
            }
        }
    }
}

/// Several kinds have these columns: the file name decides, else the most common kind is used and the others are mentioned.
fn doubtful(several: &[&'static str], path: &str, usage: bool) -> Resource {
    let file = path.rsplit('/').next().unwrap_or(path).to_ascii_lowercase();
    let by_file = several.iter().find(|it| file.contains(**it));
    if let Some(name) = by_file {
        return Resource { name: (*name).to_owned(), certainty: MatchCertainty::Likely, doubt: None, usage };
    }
    // Among many kinds, none is more likely than the others.
    let name = several.first().copied().filter(|_| several.len() <= 3).unwrap_or_default();
    let doubt = if name.is_empty() {
        phrase!(
            "These columns match several kinds ({kinds}). Specify the kind, or include the command in your paste.",
            "多种资源都有这样的列（{kinds}）。请指定资源类型，或把命令一起粘贴。",
            kinds = several.join(", "),
        )
    } else {
        phrase!(
            "These columns match several kinds ({kinds}); assuming {name}. If that is wrong, specify the kind or include the \
            command in your paste.",
            "多种资源都有这样的列（{kinds}），这里当作 {name}。如果不对，请指定资源类型，或把命令一起粘贴。",
            kinds = several.join(", "),
            name = name,
        )
    };
    Resource { name: name.to_owned(), certainty: MatchCertainty::Guessed, doubt: Some(doubt), usage }
}
