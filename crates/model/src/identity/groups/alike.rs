//! Joins the pods and Jobs whose names differ only in an id, such as one for each task of a queue.

use std::collections::BTreeMap;

use porthole_base::kind::Kind;

use crate::identity::groups::{PodSet, Workload, Workloads, rank};
use crate::identity::{Basis, Owner, without_ids};

/// Two similar names may be chance.
const MIN_ALIKE: usize = 3;

pub(super) fn join(workloads: Workloads<'_>) -> Workloads<'_> {
    let pattern_of = |workload: &Workload<'_>| match workload.owner.kind {
        None | Some(Kind::Pod | Kind::Job) => without_ids(&workload.owner.name),
        _ => None,
    };
    let mut counts: BTreeMap<String, usize> = BTreeMap::new();
    for pattern in workloads.values().filter_map(pattern_of) {
        *counts.entry(pattern).or_default() += 1;
    }
    counts.retain(|_, count| *count >= MIN_ALIKE);
    if counts.is_empty() {
        return workloads;
    }
    let mut joined = Workloads::new();
    for (key, workload) in workloads {
        let Some(pattern) = pattern_of(&workload).filter(|pattern| counts.contains_key(pattern)) else {
            joined.entry(key).or_insert(workload);
            continue;
        };
        let all = joined.entry((rank(None), pattern.clone(), None)).or_insert_with(|| Workload {
            owner: Owner::new(None, &pattern, Basis::Guessed),
            listed: None,
            direct: Vec::new(),
            sets: BTreeMap::new(),
        });
        if workload.listed.is_some() {
            all.sets.entry((Kind::Job, workload.owner.name)).or_insert_with(|| PodSet { listed: workload.listed, pods: workload.direct });
        } else {
            all.direct.extend(workload.direct);
        }
    }
    joined
}
