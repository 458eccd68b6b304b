//! Nodes with the same fault are one incident: all nodes, or those of one zone or pool, or many that share nothing else.

use std::collections::BTreeMap;

use porthole_model::identity::Basis;
use porthole_model::node_group;

use crate::join::Edge;
use crate::prelude::*;
use crate::texts::join_node_groups as texts;

/// Fewer nodes can fail by coincidence, unless they are all nodes.
const MIN_NODES: usize = 3;

/// Candidates of one rule about different nodes.
pub(crate) struct NodeGroup {
    /// The indices of the candidates. The first represents the group.
    pub members: Vec<usize>,
    pub shared: Shared,
}

/// What the nodes of a group have in common.
pub(crate) enum Shared {
    AllNodes,
    Zone(String),
    Pool(String),
    Nothing,
}

impl NodeGroup {
    pub(super) fn edges(&self) -> impl Iterator<Item = Edge> + '_ {
        let cause = self.members.first().copied().unwrap_or_default();
        let because = || say!(because);
        self.members.iter().skip(1).map(move |effect| Edge { cause, effect: *effect, because: because(), basis: Basis::Proved })
    }
}

/// The groups among the candidates at `roots`, which have no cause.
pub(super) fn groups(cluster: &Cluster, candidates: &[Candidate], roots: &[usize]) -> Vec<NodeGroup> {
    let mut by_id: BTreeMap<&str, Vec<usize>> = BTreeMap::new();
    for (at, candidate) in roots.iter().filter_map(|at| Some((*at, candidates.get(*at)?))) {
        if candidate.is_alarm() && candidate.subject.kind == Kind::Node && candidate.rule.is_some() {
            by_id.entry(candidate.id).or_default().push(at);
        }
    }
    let label = |at: &usize, by: &str| node_group::value(cluster.nodes.get(&candidates.get(*at)?.subject.name)?, by);
    let group = |members: Vec<usize>| {
        let common = |by| label(members.first()?, by).filter(|first| members.iter().all(|at| label(at, by).as_ref() == Some(first)));
        let shared = match members.len() {
            2.. if members.len() == cluster.nodes.len() => Shared::AllNodes,
            MIN_NODES.. => common("zone").map(Shared::Zone).or_else(|| common("pool").map(Shared::Pool)).unwrap_or(Shared::Nothing),
            _ => return None,
        };
        Some(NodeGroup { members, shared })
    };
    by_id.into_values().filter_map(group).collect()
}
