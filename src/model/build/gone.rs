//! Drops pods that a newer list no longer contains, so that their past state is not reported as current.

use std::cmp::Ordering;
use std::collections::{BTreeMap, BTreeSet};

use crate::base::kind::Kind;
use crate::base::order::Map;
use crate::model::build::observed::{Observation, Observed};
use crate::model::build::part::Parts;
use crate::model::object_ref::ObjectRef;
use crate::model::pod::Pod;
use crate::model::scope::{Listing, Reach};

/// A complete list of pods, and their ages. kubectl prints pods in order, so sorted vectors are the cheapest maps to build.
struct List<'a> {
    part: u32,
    listing: &'a Listing,
    pods: Map<&'a ObjectRef, Option<i64>>,
    /// Whether all pods of each workload are healthy.
    healthy: Map<(Option<&'a str>, &'a str), bool>,
}

/// Drops what was seen of pods that a newer list no longer has, with their events and logs. Unless the texts are `successive`,
/// that is limited to workloads that have recovered: while the new pods fail too, the logs of the old ones explain why.
pub(super) fn forget(seen: &mut Vec<Observed>, parts: &Parts, successive: bool) {
    let gone = if successive { gone(seen, parts) } else { replaced(seen, parts) };
    if gone.is_empty() {
        return;
    }
    let logged = |namespace: Option<&str>, name: &str| {
        gone.iter().any(|it| it.name == name && (namespace.is_none() || it.namespace.as_deref() == namespace))
    };
    seen.retain(|it| match &it.what {
        Observation::Log(log) => !log.name.as_deref().is_some_and(|name| logged(log.namespace.as_deref(), name)),
        what => !what.object().is_some_and(|id| gone.contains(id)),
    });
}

fn gone(seen: &[Observed], parts: &Parts) -> BTreeSet<ObjectRef> {
    let lists = lists(seen);
    let mut gone = BTreeSet::new();
    for old in &lists {
        for new in lists.iter().filter(|it| it.part != old.part) {
            let order = parts.repeated(old.part, new.part);
            if order.unwrap_or_else(|| old.part.cmp(&new.part)) != Ordering::Less {
                continue;
            }
            // A list of another namespace or another cluster is not a rerun of the same list.
            let same_place = old.pods.keys().any(|it| new.pods.contains_key(*it));
            let again = order.is_some() && (same_place || new.listing.reach != Reach::Unknown);
            let missing = old.pods.iter().filter(|(id, _)| covers(new.listing, id) && !new.pods.contains_key(*id));
            let missing: Vec<(&&ObjectRef, &Option<i64>)> = missing.collect();
            let fresh = if missing.is_empty() || again || !same_place { BTreeMap::new() } else { fresh(old, new) };
            // A younger pod of the same workload has taken its place.
            let replaced = |id: &ObjectRef, age: Option<i64>| fresh.get(&id.workload()).is_some_and(|its| Some(*its) < age);
            for (id, _) in missing.into_iter().filter(|(id, age)| again || replaced(id, **age)) {
                gone.insert((*id).clone());
            }
        }
    }
    gone
}

/// The pods that the same command, run again in the same terminal, no longer lists, and whose workload is healthy there.
fn replaced(seen: &[Observed], parts: &Parts) -> BTreeSet<ObjectRef> {
    let lists = lists(seen);
    let mut gone = BTreeSet::new();
    for old in lists.iter().filter(|it| it.healthy.values().any(|healthy| !healthy)) {
        let is_rerun = |new: &&List<'_>| {
            parts.source(old.part) == parts.source(new.part) && parts.repeated(old.part, new.part) == Some(Ordering::Less)
        };
        let Some(new) = lists.iter().rfind(is_rerun) else { continue };
        for id in old.pods.keys().filter(|id| !new.pods.contains_key(**id) && new.healthy.get(&id.workload()) == Some(&true)) {
            gone.insert((*id).clone());
        }
    }
    gone
}

fn lists(seen: &[Observed]) -> Vec<List<'_>> {
    let complete = seen.iter().filter_map(|it| match &it.what {
        Observation::Listing(listing) if listing.complete && listing.kind == Kind::Pod => Some((it.part, &**listing)),
        _ => None,
    });
    let mut lists: Vec<List<'_>> =
        complete.map(|(part, listing)| List { part, listing, pods: Map::default(), healthy: Map::default() }).collect();
    // It takes two lists to show that a pod is gone.
    if lists.len() < 2 {
        return Vec::new();
    }
    let mut pods: BTreeMap<u32, Vec<&Pod>> = BTreeMap::new();
    for it in seen {
        if let Observation::Pod(pod) = &it.what {
            pods.entry(it.part).or_default().push(pod);
        }
    }
    for list in &mut lists {
        let own = pods.get(&list.part).into_iter().flatten();
        for pod in own.clone() {
            *list.healthy.slot(pod.id.workload(), || true) &= pod.is_well() == Some(true);
        }
        list.pods = own.map(|pod| (&pod.id, pod.age_secs.as_ref().map(|it| it.value))).collect();
    }
    lists
}

fn covers(listing: &Listing, pod: &ObjectRef) -> bool {
    match &listing.reach {
        Reach::All => true,
        Reach::Namespace(it) => pod.namespace.as_ref() == Some(it),
        Reach::Unknown => pod.namespace.is_none(),
    }
}

/// The workloads that have pods in the new list but not in the old one, with the age of the youngest such pod.
fn fresh<'a>(old: &List<'_>, new: &List<'a>) -> BTreeMap<(Option<&'a str>, &'a str), i64> {
    let mut fresh = BTreeMap::new();
    for (id, age) in new.pods.iter().filter(|(id, _)| !old.pods.contains_key(**id)) {
        if let Some(age) = age {
            let youngest = fresh.entry(id.workload()).or_insert(*age);
            *youngest = (*youngest).min(*age);
        }
    }
    fresh
}
