//! Parts of the text → their origins.

use core::net::IpAddr;
use std::collections::{BTreeMap, BTreeSet};

use porthole_base::command_line::CommandLine;
use porthole_base::order::SharedSort;
use porthole_base::strings::folders_of;
use porthole_redact as redact;

use crate::build::chronology::Chronology;
use crate::build::part::{Part, Parts};
use crate::provenance::{COLLECTOR_LIST_OPTIONS, COLLECTOR_LOG_OPTIONS, Origin};

/// Nobody picks more files than this by hand.
const MAX_CHOSEN_FILES: usize = 40;
/// A folder or archive with this many files in subfolders was written by a collector.
const MIN_NESTED_FILES: usize = 10;
const ARCHIVES: [&str; 5] = [".zip", ".tar", ".tgz", ".gz", ".xz"];

/// The origins of a cluster's parts, sorted. Neighbours with the same origin are joined.
pub(super) fn origins(chronology: &Chronology<'_>, cluster: usize) -> Vec<Origin> {
    let parts = chronology.parts;
    let many_files = parts.all.iter().map(|part| part.text).collect::<BTreeSet<_>>().len() > MAX_CHOSEN_FILES;
    let mut own: Vec<&Part> = parts.all.iter().filter(|part| part.cluster == cluster).collect();
    let sources_with =
        |test: fn(&Part) -> bool| -> BTreeSet<_> { own.iter().filter(|part| test(part)).map(|part| part.first.source).collect() };
    // One section alone was chosen by the user. A whole report also describes the nodes.
    let reports = &sources_with(|part| part.is_section) & &sources_with(|part| !part.nodes.is_empty());
    own.order_by_key(|part| part.first);
    own.dedup_by_key(|part| (part.first.source, part.context.typed.line, part.is_of_dump, part.dump));
    let bundles = bundles(parts);
    let in_bundle = |part: &Part| root(&part.context.path).is_some_and(|root| bundles.contains(root));
    // A command in a bundle's file was run by the collector or logged by a program, so the user did not choose its output.
    let is_collected = |part: &Part| {
        many_files
            || part.dump.is_some()
            || reports.contains(&part.first.source)
            || in_bundle(part)
            || (part.context.typed.text.is_empty() && is_nested(&part.context.path))
    };
    let dump_time = |part: &Part| chronology.dumps.get(&part.dump?)?.earliest_read();
    own.into_iter().map(|part| Origin { dump_time: dump_time(part), ..origin(part, is_collected(part)) }).collect()
}

/// The folders and archives that are bundles. Nobody chose the files at their top either.
fn bundles(parts: &Parts) -> BTreeSet<&str> {
    let paths: BTreeSet<&str> = parts.all.iter().map(|part| &*part.context.path).collect();
    let mut nested: BTreeMap<&str, usize> = BTreeMap::new();
    for root in paths.iter().copied().filter(|path| is_nested(path)).filter_map(root) {
        *nested.entry(root).or_default() += 1;
    }
    let large = nested.into_iter().filter(|(_, files)| *files >= MIN_NESTED_FILES).map(|(root, _)| root);
    // A collector that visits the nodes makes a folder for each, however few files it gets.
    let nodes: BTreeSet<&str> = parts.all.iter().filter_map(|part| part.nodes.first()).map(String::as_str).collect();
    let is_of_node = |path: &&str| path.split('/').skip(1).any(|name| nodes.contains(name) || name.parse::<IpAddr>().is_ok());
    large.chain(paths.into_iter().filter(is_of_node).filter_map(root)).collect()
}

/// The innermost archive around a file, else the folder that the user gave; `None` for a file that was given alone.
fn root(path: &str) -> Option<&str> {
    let mut folders = folders_of(path).rev();
    folders.find(|folder| is_archive(folder)).or_else(|| Some(path.split_once('/')?.0))
}

fn is_archive(name: &str) -> bool {
    ARCHIVES.iter().any(|end| name.ends_with(end))
}

fn origin(part: &Part, is_collected: bool) -> Origin {
    let context = &part.context;
    let file = context.path.rsplit('/').next().unwrap_or_default();
    let command = redact::value("", &context.typed.text).into_owned();
    let is_of_collector = [COLLECTOR_LOG_OPTIONS, COLLECTOR_LIST_OPTIONS].iter().any(|options| context.typed.text.contains(options));
    Origin {
        start: part.first,
        typed: CommandLine::parse(&command),
        command,
        command_line: context.typed.line,
        host: context.typed.target_host().map(str::to_owned),
        lacks_context: context.command_seen && context.asked.context.is_none(),
        shell: context.typed.shell,
        previous_run: context.typed.command.has("previous") || file.contains("previous") || file.contains("-prev."),
        collected: part.is_of_dump || is_collected || is_of_collector,
        dump_time: None,
    }
}

/// Whether a file is in a subfolder of the folder or archive that the user gave.
fn is_nested(path: &str) -> bool {
    path.rsplit('/').skip(1).take_while(|folder| !is_archive(folder)).count() > 1
}
