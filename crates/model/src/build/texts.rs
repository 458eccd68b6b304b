//! Which sources are one text. Successive pastes are, and so are the files of a dump, so that the answer is the same in every container.

use std::collections::BTreeMap;

use porthole_base::span::{SourceId, Span};
use porthole_base::time::Stamp;
use porthole_read::parse::objects::of_path::dump_folder;

use crate::build::Builder;
use crate::build::part::{Part, Parts};
use crate::provenance::PASTE_NAME;

/// The folder of the texts in a link.
pub(super) const SHARED: &str = "shared/";

impl Builder {
    /// Whether a text was pasted into the page: into this one, or into that of a link's sender.
    pub fn is_paste(&self, path: &str) -> bool {
        is_paste(path, self.successive)
    }
}

pub(super) fn is_paste(path: &str, is_successive: bool) -> bool {
    let name = path.trim_start_matches(SHARED);
    let has_paste_name = name.starts_with(PASTE_NAME.en()) || name.starts_with(PASTE_NAME.zh());
    has_paste_name && (is_successive || name != path)
}

/// What the outputs of one dump show about its time.
#[derive(Clone, Copy, Default)]
pub(super) struct DumpTimes {
    pub newest: Option<Stamp>,
    /// The newest time in its list of nodes, which kubectl prints first.
    of_nodes: Option<Stamp>,
    logs: i64,
}

impl DumpTimes {
    /// The earliest time at which any of its logs can have been read. kubectl needs at most a second for each.
    pub(super) fn earliest_read(self) -> Option<Stamp> {
        self.newest.map(|newest| Stamp(newest.0 - self.logs)).max(self.of_nodes)
    }
}

impl Parts {
    /// Gives the pastes of one series the text of the first. Returns the first and the last source of each series.
    pub(super) fn join_pastes(&mut self, is_successive: bool) -> BTreeMap<SourceId, SourceId> {
        let mut series = BTreeMap::new();
        let mut first = None;
        for part in &mut self.all {
            if !is_paste(&part.context.path, is_successive) {
                first = None;
                continue;
            }
            part.text = *first.get_or_insert(part.first.source);
            series.insert(part.text, part.first.source);
        }
        // Outputs are sorted by the hash of their source, and then by their place.
        for (first, last) in &series {
            if let Some([digest, further @ ..]) = self.digests.get_mut(first.0 as usize..=last.0 as usize) {
                further.fill(*digest);
            }
        }
        series
    }

    /// Gives each output of a dump the line of its list of nodes, and the files of its folder the text of that list.
    /// [`Self::find_dumps`] must have run.
    pub(super) fn join_dumps(&mut self) {
        let mut folders: BTreeMap<String, Span> = BTreeMap::new();
        for part in self.all.iter().filter(|part| part.lists_nodes) {
            if let Some(folder) = folder_of(part) {
                folders.entry(folder.to_owned()).or_insert(part.first);
            }
        }
        let mut above: Option<Span> = None;
        for part in &mut self.all {
            if let Some(nodes) = folder_of(part).and_then(|folder| folders.get(folder)) {
                (part.dump, part.text) = (Some(*nodes), nodes.source);
            } else if part.is_of_dump {
                above = if part.lists_nodes { Some(part.first) } else { above.filter(|nodes| nodes.source == part.first.source) };
                part.dump = above;
            }
        }
    }

    /// By the line of each dump's list of nodes.
    pub(super) fn dump_times(&self) -> BTreeMap<Span, DumpTimes> {
        let mut dumps: BTreeMap<Span, DumpTimes> = BTreeMap::new();
        for part in &self.all {
            let Some(nodes) = part.dump else { continue };
            let (times, newest) = (dumps.entry(nodes).or_default(), part.newest.as_ref().map(|time| time.value));
            times.newest = times.newest.max(newest);
            times.logs += i64::from(part.has_labelled_log);
            if part.first == nodes {
                times.of_nodes = newest;
            }
        }
        dumps
    }
}

fn folder_of(part: &Part) -> Option<&str> {
    dump_folder(&part.context.path).filter(|_| !part.context.command_seen)
}
