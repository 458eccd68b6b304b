//! Parts of the text → their origins.

use std::collections::BTreeSet;

use crate::model::build::part::{Part, Parts};
use crate::model::provenance::Origin;
use crate::redact;

/// Nobody picks more files than this by hand.
const MAX_CHOSEN_FILES: usize = 40;
const ARCHIVES: [&str; 5] = [".zip", ".tar", ".tgz", ".gz", ".xz"];

/// The origins of a cluster's parts, sorted. Neighbours with the same origin are joined.
pub(super) fn origins(parts: &Parts, cluster: usize) -> Vec<Origin> {
    let many_files = parts.all.iter().map(|part| part.first.source).collect::<BTreeSet<_>>().len() > MAX_CHOSEN_FILES;
    let mut own: Vec<&Part> = parts.all.iter().filter(|part| part.cluster == cluster).collect();
    // A dump that was saved without its command: the nodes, and logs between markers.
    let sources = |test: fn(&Part) -> bool| -> BTreeSet<_> {
        own.iter().filter(|part| !part.context.command_seen && test(part)).map(|part| part.first.source).collect()
    };
    let dumps = &sources(|part| part.lists_nodes) & &sources(|part| part.has_labelled_log);
    own.sort_by_key(|part| part.first);
    own.dedup_by_key(|part| (part.first.source, part.context.typed.line, part.is_of_dump()));
    own.into_iter().map(|part| origin(part, many_files || dumps.contains(&part.first.source))).collect()
}

fn origin(part: &Part, is_of_collection: bool) -> Origin {
    let context = &part.context;
    let file = context.path.rsplit('/').next().unwrap_or_default();
    let has_flag = context.typed.text.split_whitespace().any(|word| matches!(word, "-p" | "--previous" | "--previous=true"));
    let in_bundle = context.typed.text.is_empty() && (is_of_collection || is_nested(&context.path));
    Origin {
        start: part.first,
        program: context.asked.program.clone(),
        verb: context.asked.verb.clone(),
        command: redact::value("", &context.typed.text).into_owned(),
        command_line: context.typed.line,
        host: context.typed.host.clone(),
        previous_run: has_flag && context.asked.verb == "logs" || file.contains("previous") || file.contains("-prev."),
        collected: part.is_of_dump() || in_bundle,
    }
}

/// Whether a file is in a subfolder of the folder or archive that the user gave.
fn is_nested(path: &str) -> bool {
    path.rsplit('/').skip(1).take_while(|folder| !ARCHIVES.iter().any(|end| folder.ends_with(end))).count() > 1
}
