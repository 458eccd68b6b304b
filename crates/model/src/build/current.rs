//! The current state of each object, from all its sightings. A manifest is an intention, and never overrides what runs.

use crate::build::chronology::{Chronology, MAX_COMPARED};
use crate::build::observed::{Observation, Observed, same};
use crate::build::specs::Specs;
use crate::cluster::Cluster;
use crate::spec::Form;

/// Merges the sightings of each object, and notes the changes in the cluster. `seen` is sorted.
pub(super) fn merge(seen: Vec<Observed>, chronology: &Chronology<'_>, specs: &mut Specs, cluster: &mut Cluster) -> Vec<Observation> {
    let mut merged = Vec::with_capacity(seen.len());
    let mut rest = seen.into_iter().peekable();
    while let Some(first) = rest.next() {
        if !rest.peek().is_some_and(|next| same(&first, next)) {
            merged.push(first.what);
            continue;
        }
        let mut sightings = vec![first];
        while let Some(next) = rest.next_if(|next| sightings.first().is_some_and(|first| same(first, next))) {
            let newer = sightings.iter().rev().take(MAX_COMPARED).take_while(|other| comes_after(other, &next, chronology)).count();
            sightings.insert(sightings.len() - newer, next);
        }
        // What runs replaces what was intended, wherever the manifest was pasted.
        let (mut sightings, live): (Vec<_>, Vec<_>) =
            sightings.into_iter().partition(|sighting| specs.form_of(&sighting.what) == Form::Manifest);
        sightings.extend(live);
        let overruled = specs.settle(&sightings);
        let mut current = Vec::new();
        for Observed { what, .. } in sightings {
            match what {
                Observation::Other(manifest) if manifest.sightings.iter().any(|line| overruled.contains(line)) => {
                    specs.intended_objects.push(*manifest);
                }
                what if what.line().is_some_and(|line| overruled.contains(&line)) => {}
                what => current.push(what),
            }
        }
        merged.extend(current.into_iter().reduce(|mut object, newer| {
            object.absorb(newer, &mut cluster.changes);
            object
        }));
    }
    merged
}

/// Where the order is unknown, a fault comes last, and so it stands.
fn comes_after(one: &Observed, other: &Observed, chronology: &Chronology<'_>) -> bool {
    let is_harmed = |sighting: &Observed| sighting.what.is_healthy() == Some(false);
    one.part != other.part && chronology.compare(one.part, other.part).then_with(|| is_harmed(one).cmp(&is_harmed(other))).is_gt()
}
