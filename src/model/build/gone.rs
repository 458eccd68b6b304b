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

/// A loop can print thousands of lists, so each is compared only with the next few and the last.
const MAX_NEXT_LISTS: usize = 32;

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
    let names: BTreeSet<_> = gone.iter().flat_map(|it| [(None, it.name.as_str()), (it.namespace.as_deref(), &it.name)]).collect();
    let logged = |namespace: Option<&str>, name: &str| names.contains(&(namespace, name));
    seen.retain(|it| match &it.what {
        Observation::Log(log) => !log.name.as_deref().is_some_and(|name| logged(log.namespace.as_deref(), name)),
        what => !what.object().is_some_and(|id| gone.contains(id)),
    });
}

fn gone(seen: &[Observed], parts: &Parts) -> BTreeSet<ObjectRef> {
    let lists = lists(seen);
    let mut gone = BTreeSet::new();
    let mut by_reach: BTreeMap<&Reach, Vec<&List<'_>>> = BTreeMap::new();
    for list in &lists {
        by_reach.entry(&list.listing.reach).or_default().push(list);
    }
    for old in &lists {
        let namespaces: BTreeSet<_> = old.pods.keys().map(|id| &id.namespace).collect();
        let reaches = namespaces.into_iter().map(|it| it.clone().map_or(Reach::Unknown, Reach::Namespace)).chain([Reach::All]);
        for new in reaches.filter_map(|it| by_reach.get(&it)).flat_map(|all| later_lists(old, all)) {
            // A list of another namespace or another cluster is not a rerun of the same list.
            let (few, many) = if old.pods.len() < new.pods.len() { (old, new) } else { (new, old) };
            let same_place = few.pods.keys().any(|it| many.pods.contains_key(*it));
            let again = parts.repeated(old.part, new.part).is_some() && (same_place || new.listing.reach != Reach::Unknown);
            let missing = old.pods.part(&|id| compare_with_reach(id, new.listing)).filter(|(id, _)| !new.pods.contains_key(*id));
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

/// The next lists after `old`, and the last one. `all` is in the order of reading.
fn later_lists<'l, 'a>(old: &List<'_>, all: &'l [&'l List<'a>]) -> impl Iterator<Item = &'l List<'a>> + use<'l, 'a> {
    let mut later = all.iter().skip(all.partition_point(|it| it.part <= old.part));
    let last = later.next_back();
    later.take(MAX_NEXT_LISTS).chain(last).copied()
}

/// The pods that the same command, run again in the same terminal, no longer lists, and whose workload is healthy there.
fn replaced(seen: &[Observed], parts: &Parts) -> BTreeSet<ObjectRef> {
    let lists = lists(seen);
    let mut gone = BTreeSet::new();
    let run = |list: &List<'_>| {
        let part = parts.get(list.part).filter(|it| it.context.command_seen)?;
        Some((part.first.source, &part.context.asked))
    };
    let mut last_runs = BTreeMap::new();
    last_runs.extend(lists.iter().filter_map(|list| Some((run(list)?, list))));
    for old in lists.iter().filter(|it| it.healthy.values().any(|healthy| !healthy)) {
        let Some(new) = run(old).and_then(|it| last_runs.get(&it)) else { continue };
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

/// `Equal` for the pods that a list covers.
fn compare_with_reach(pod: &ObjectRef, listing: &Listing) -> Ordering {
    match &listing.reach {
        Reach::All => Ordering::Equal,
        Reach::Namespace(it) => pod.namespace.as_ref().cmp(&Some(it)),
        Reach::Unknown => pod.namespace.cmp(&None),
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
