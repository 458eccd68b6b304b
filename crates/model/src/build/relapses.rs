//! The objects that have failed again after a recovery. One more good moment does not show that they are repaired.

use std::collections::BTreeMap;

use porthole_base::order::SharedSort;

use crate::build::observed::{Observed, same};
use crate::object_ref::ObjectRef;

/// For each such object, whether each output shows it as healthy, in the order of the text. `seen` is sorted.
pub(super) fn relapses(seen: &[Observed]) -> BTreeMap<ObjectRef, Vec<bool>> {
    let mut all = BTreeMap::new();
    for sightings in seen.chunk_by(same).filter(|sightings| sightings.len() > 2) {
        let Some(id) = sightings.first().and_then(|first| first.what.id()) else { continue };
        let mut outputs: Vec<(u32, bool)> =
            sightings.iter().filter_map(|sighting| Some((sighting.part, sighting.what.is_healthy()?))).collect();
        outputs.order_by_key(|(part, _)| *part);
        let states: Vec<bool> = outputs.into_iter().map(|(_, is_healthy)| is_healthy).collect();
        if states.split(|is_healthy| *is_healthy).filter(|failures| !failures.is_empty()).count() > 1 {
            all.insert(id.clone(), states);
        }
    }
    all
}
