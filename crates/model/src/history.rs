//! What the text shows about the cluster's past: its earlier states, revisions and relapses.

use std::collections::BTreeMap;

use porthole_base::span::{SourceId, Span};

use crate::cluster::Cluster;
use crate::newer::Versions;
use crate::object_ref::ObjectRef;
use crate::spec::Spec;

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct History {
    /// The oldest first. Empty for one moment.
    pub earlier: Vec<EarlierState>,
    pub versions: Versions,
    /// The revisions that `rollout history` has printed, with their numbers, sorted by workload and number.
    pub revisions: Vec<(i64, Spec)>,
    /// For each object that has failed again after a recovery, whether each output shows it as healthy, the oldest first.
    pub relapses: BTreeMap<ObjectRef, Vec<bool>>,
    /// The events whose UID is that of an earlier object with the same name, sorted.
    pub events_of_predecessors: Vec<Span>,
}

impl History {
    pub fn is_of_predecessor(&self, event: Span) -> bool {
        self.events_of_predecessors.binary_search(&event).is_ok()
    }
}

/// The cluster before newer outputs replaced a part of it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct EarlierState {
    pub cluster: Cluster,
    /// For each output, by its source and first line, whether it was printed afterwards.
    pub(crate) outputs: BTreeMap<(SourceId, u32), bool>,
}

impl EarlierState {
    /// Whether a line was printed after this state.
    pub fn precedes(&self, line: Span) -> bool {
        self.outputs.range((line.source, 0)..=(line.source, line.line)).next_back().is_some_and(|(_, is_later)| *is_later)
    }
}

impl Cluster {
    /// Its earlier states, the oldest first, and then itself.
    pub fn states(&self) -> impl Iterator<Item = &Self> {
        self.history.earlier.iter().map(|state| &state.cluster).chain([self])
    }

    /// The first lines of the unjudged outputs that decide whether a repair is confirmed. A shared text keeps a placeholder for each.
    pub fn unjudged_answers(&self) -> impl Iterator<Item = Span> {
        let outputs = self.observations.unjudged.iter().filter(|_| !self.history.earlier.is_empty());
        outputs.filter_map(|output| output.lines.first().copied())
    }
}
