//! The calls that a `NetworkPolicy` names. They are permitted, which does not show that they happen, so only the map has them.

use std::collections::{BTreeMap, BTreeSet};

use porthole_base::phrase;
use porthole_model::part::PartId;
use porthole_model::spec::{Selector, Spec};

use crate::diagram::map::arrows::Arrow;
use crate::diagram::map::inventory::Inventory;
use crate::health::Ranked;
use crate::scene::Health;

/// A selector that matches more workloads names a group, not a caller.
const MAX_MATCHES: usize = 2;
/// No map shows more cards of one namespace.
const MAX_WORKLOADS: usize = 200;

pub(super) fn add(all: &mut Inventory, report: &Ranked<'_>) {
    let graph = &report.cluster.graph;
    let policies = graph.of_kind("NetworkPolicy");
    if policies.is_empty() {
        return;
    }
    let mut by_namespace: BTreeMap<Option<&str>, Vec<&Spec>> = BTreeMap::new();
    for workload in graph.workloads() {
        by_namespace.entry(workload.namespace()).or_default().push(workload);
    }
    let mut joined: BTreeSet<(usize, usize)> = all.arrows.iter().map(|arrow| (arrow.from, arrow.to)).collect();
    for policy in policies {
        let Some(workloads) = by_namespace.get(&policy.namespace()).filter(|workloads| workloads.len() <= MAX_WORKLOADS) else { continue };
        let [own, callers, callees] = ["spec", "spec.ingress.*.from.*", "spec.egress.*.to.*"]
            .map(|path| named(policy, path, workloads).iter().filter_map(|workload| all.find(report, &workload.id)).collect::<Vec<_>>());
        let pairs =
            own.iter().flat_map(|own| callers.iter().map(|caller| (*caller, *own)).chain(callees.iter().map(|callee| (*own, *callee))));
        for (from, to) in pairs.filter(|(from, to)| from != to && joined.insert((*from, *to))) {
            let words = phrase!("permitted by NetworkPolicy {name}", "NetworkPolicy {name} 允许此调用", name = policy.name());
            all.arrows.push(Arrow {
                health: Health::Unknown,
                is_call: false,
                ..Arrow::known(from, to, words, Some(PartId::Pod(policy.id.clone())))
            });
        }
    }
}

/// The workloads of the policy's own namespace that the pod selectors at a path single out.
fn named<'a>(policy: &Spec, path: &str, workloads: &[&'a Spec]) -> Vec<&'a Spec> {
    let peers = policy.root.select(path).into_iter().filter(|peer| peer.get("namespaceSelector").is_none());
    let selectors = peers.filter_map(|peer| peer.get("podSelector")).map(Selector::new).filter(|selector| !selector.is_empty());
    let matches = selectors
        .map(|selector| workloads.iter().copied().filter(|workload| selector.matches_node(workload.pod_labels())).collect::<Vec<_>>());
    matches.filter(|matched| matched.len() <= MAX_MATCHES).flatten().collect()
}
