//! Charges observations and specs to the budget, and keeps those that fit.

use std::collections::{BTreeMap, BTreeSet};

use porthole_read::parse::format::Context;

use crate::build::budget::Resource;
use crate::build::observed::{Observation, Observed};
use crate::build::{Builder, footprint, hide};
use crate::event::Event;
use crate::health::is_healthy_by_itself;
use crate::pod::Pod;
use crate::query::workload::workload_of;

/// An older restart does not count as a fault.
const MAX_RESTART_AGE_SECS: i64 = 3_600;
/// Past the limit for events, a file still keeps this many for each reason.
const EXAMPLES_PER_REASON: usize = 100;

/// What the budget counts only once in a file.
#[derive(Default)]
pub(super) struct Counted {
    /// Workloads with their namespaces.
    failing: BTreeSet<(Option<String>, String)>,
    contexts: BTreeSet<String>,
    /// The first node of each list of nodes.
    first_nodes: BTreeSet<String>,
    /// The number of events past the limit, by reason.
    surplus_events: BTreeMap<String, usize>,
}

impl Builder {
    /// Charges another output, and returns whether it fits.
    pub(super) fn admit_part(&mut self, context: &Context) -> bool {
        let is_further =
            context.asked.context.as_ref().is_some_and(|it| self.counted.contexts.insert(it.clone())) && self.counted.contexts.len() > 1;
        self.charge([(Resource::Parts, 1), (Resource::Clusters, usize::from(is_further)), (Resource::Memory, footprint::PART)])
    }

    /// Charges the current output if it lists the nodes of what may be another cluster.
    pub(super) fn charge_node_list(&mut self) {
        let first = self.parts.last().filter(|part| part.lists_nodes).and_then(|part| part.nodes.first());
        let is_new = first.is_some_and(|it| self.counted.first_nodes.insert(it.clone()));
        self.charge([(Resource::Clusters, usize::from(is_new))]);
    }

    fn charge(&self, costs: impl IntoIterator<Item = (Resource, usize)>) -> bool {
        costs.into_iter().all(|(resource, amount)| self.budget.take(resource, amount))
    }

    pub(super) fn see(&mut self, mut what: Observation) {
        let faults = usize::from(self.is_new_fault(&what));
        let bytes = footprint::of_observation(&what) + faults * footprint::FAULT + std::mem::take(&mut self.specs.uncharged_bytes);
        let is_counted = match &what {
            Observation::Event(event) => self.admit_event(event),
            Observation::Other(it) => self.budget.take(Resource::Objects, 1) && self.budget.take(Resource::Fields, it.fields.len()),
            _ => self.budget.take(Resource::Objects, 1),
        };
        let manifests = std::mem::take(&mut self.specs.uncharged_manifests);
        if is_counted && self.charge([(Resource::Faults, faults), (Resource::Manifests, manifests), (Resource::Memory, bytes)]) {
            hide::hide(&mut what);
            let at = u32::try_from(self.seen.len()).unwrap_or(u32::MAX);
            self.seen.push(Observed {
                part: u32::try_from(self.parts.len().saturating_sub(1)).unwrap_or(u32::MAX),
                at,
                object: None,
                what,
            });
        }
    }

    /// Whether to keep an event. Past the limit, only examples of each reason are kept, so that a flood does not hide what follows it.
    fn admit_event(&mut self, event: &Event) -> bool {
        let warnings = usize::from(event.kind != "Normal");
        let (left, memory) = (self.budget.left(), (Resource::Memory, warnings * footprint::FAULT));
        if left.of(Resource::Events) > 0 && left.of(Resource::Warnings) >= warnings {
            return self.charge([(Resource::Events, 1), (Resource::Warnings, warnings), memory]);
        }
        let count = self.counted.surplus_events.entry(event.reason.clone()).or_default();
        *count += 1;
        if *count <= EXAMPLES_PER_REASON {
            return self.charge([(Resource::Faults, 1), memory]);
        }
        self.budget.folded_events.update(|folded| folded + 1);
        false
    }

    /// Whether it may become a finding of its own. The pods of a workload share one.
    fn is_new_fault(&mut self, what: &Observation) -> bool {
        match what {
            Observation::Pod(it) => is_troubled(it) && self.counted.failing.insert((it.id.namespace.clone(), workload_of(it))),
            Observation::Node(it) => it.is_ready() == Some(false),
            Observation::Other(it) => is_healthy_by_itself(it) == Some(false),
            Observation::Message(_) => true,
            _ => false,
        }
    }
}

fn is_troubled(pod: &Pod) -> bool {
    pod.is_well() == Some(false) || pod.restarts.as_ref().and_then(|it| it.value.last_ago_secs).is_some_and(|it| it < MAX_RESTART_AGE_SECS)
}
