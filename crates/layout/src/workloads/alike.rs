//! Joins the pods and Jobs whose names differ only in an id, such as one for each task of a queue.

use std::collections::BTreeMap;

use porthole_base::kind::Kind;
use porthole_model::identity::without_ids;

use crate::scene::Drawn;
use crate::workloads::gather::{Between, Draft, Drafts, rank};
use crate::workloads::owner::Place;

/// Two similar names may be chance.
const MIN_ALIKE: usize = 3;

pub(super) fn join(drafts: Drafts<'_>) -> Drafts<'_> {
    let pattern_of = |draft: &Draft<'_>| match draft.place.kind {
        None | Some(Kind::Pod | Kind::Job) => without_ids(&draft.place.name),
        _ => None,
    };
    let mut counts: BTreeMap<String, usize> = BTreeMap::new();
    for pattern in drafts.values().filter_map(pattern_of) {
        *counts.entry(pattern).or_default() += 1;
    }
    counts.retain(|_, count| *count >= MIN_ALIKE);
    if counts.is_empty() {
        return drafts;
    }
    let mut joined = Drafts::new();
    for (key, draft) in drafts {
        let Some(pattern) = pattern_of(&draft).filter(|pattern| counts.contains_key(pattern)) else {
            joined.entry(key).or_insert(draft);
            continue;
        };
        let all = joined.entry((rank(None), pattern.clone(), None)).or_insert_with(|| Draft {
            place: Place::top(None, &pattern, Drawn::Inferred),
            listed: None,
            direct: Vec::new(),
            sets: BTreeMap::new(),
        });
        if draft.listed.is_some() {
            all.sets.entry((Kind::Job, draft.place.name)).or_insert_with(|| Between { listed: draft.listed, pods: draft.direct });
        } else {
            all.direct.extend(draft.direct);
        }
    }
    joined
}
