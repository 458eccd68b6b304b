//! What each output is about, if it does not say so itself.
//!
//! Names and paths come first, because sightings are merged by their object. A selector or a guess needs the merged states.

mod by_path;
mod nameless;
mod nameless_node;
mod of_logs;

use std::collections::BTreeMap;

pub(super) use self::nameless::without_name;
pub(super) use self::nameless_node::describes_nameless_node;
use crate::build::namespace;
use crate::build::observed::{Observation, Observed};
use crate::build::part::Parts;
use crate::cluster::Cluster;

pub(super) fn from_names(seen: &mut Vec<Observed>, parts: &Parts) {
    nameless_node::name(seen);
    by_path::name(seen, parts);
    namespace::fill(seen, parts);
}

pub(super) fn from_states(cluster: &mut Cluster, parts: &Parts) {
    nameless::name(cluster);
    of_logs::name(cluster, parts);
}

/// Gives the nameless logs the pods that they have in an earlier state. After a repair, no failing pod is left that they would fit.
pub(super) fn keep_guesses(seen: &mut [Observed], earlier: &Cluster) {
    let guessed: BTreeMap<_, _> =
        earlier.logs.iter().filter(|log| earlier.observations.guessed.contains(&log.span)).map(|log| (log.span, log)).collect();
    for observed in seen {
        if let Observation::Log(log) = &mut observed.what
            && let Some(named) = guessed.get(&log.span)
        {
            (log.name, log.namespace) = (named.name.clone(), named.namespace.clone());
        }
    }
}
