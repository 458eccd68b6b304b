//! The consequences that rules declare, for special knowledge such as what needs etcd's quorum.

use std::collections::{BTreeMap, BTreeSet};

use porthole_model::identity::Basis;

use crate::join::Edge;
use crate::merge::index::Index;
use crate::prelude::*;

/// After this many pairs for one consequence, a cause is compared only with the findings about its own workloads and nodes.
const MAX_PAIRS: usize = 100_000;

pub(super) fn edges(input: &Input<'_>, candidates: &[Candidate]) -> Vec<Edge> {
    let index = Index::new(input, candidates);
    let mut pairs: BTreeMap<(&str, &str), usize> = BTreeMap::new();
    let mut edges = Vec::new();
    for (at, cause) in candidates.iter().enumerate() {
        for consequence in cause.rule.iter().flat_map(|rule| rule.explains) {
            let all = index.with_id(consequence.effect);
            let compared = pairs.entry((cause.id, consequence.effect)).or_default();
            let effects = if *compared < MAX_PAIRS { all.iter().copied().collect() } else { near(input, &index, cause) };
            *compared += effects.len();
            for effect in effects.into_iter().filter(|effect| *effect != at && all.binary_search(effect).is_ok()) {
                if let Some(because) = candidates.get(effect).and_then(|effect| (consequence.because)(input, cause, effect)) {
                    edges.push(Edge { cause: at, effect, because, basis: Basis::Proved });
                }
            }
        }
    }
    edges
}

fn near(cluster: &Cluster, index: &Index, cause: &Candidate) -> BTreeSet<usize> {
    let on_nodes = cause.objects().filter(|id| id.kind == Kind::Node).flat_map(|node| cluster.pods_on(&node.name)).map(|pod| &pod.id);
    cause.objects().chain(on_nodes).flat_map(|id| index.about(cluster, id).iter().take(super::faults::MAX_CAUSES)).copied().collect()
}
