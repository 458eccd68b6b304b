//! Assigns pods to nodes: by their row, by their name, or by counting. Never claims more than the text shows.

use std::collections::{BTreeMap, BTreeSet};

use crate::base::kind::Kind;
use crate::base::order::{Map, Set};
use crate::layout::architecture::cards::{self, Detail};
use crate::layout::card::Card;
use crate::layout::health::{Ranked, pod_health};
use crate::layout::scene::{Caption, Drawn, Health};
use crate::model::component::{Placement, Role};
use crate::model::identity::WorkloadId;
use crate::model::part::PartId;
use crate::model::pod::Pod;
use crate::model::query::pods::pod_status;

#[doc(hidden)]
#[expect(deprecated, reason = "the released path")]
pub use crate::compat::architecture::content::place;

/// A card that is placed by counting lists the pods of all nodes, so with more nodes their product is drawn once.
const MAX_COUNTED_NODES: usize = 200;

/// Pods grouped by role (unrecognised ones last), product or namespace, and workload.
type PodsByWorkload<'a> = BTreeMap<Key<'a>, Vec<&'a Pod>>;
type Key<'a> = (bool, Option<Role>, String, &'a str);

/// Pods by where they are drawn.
#[derive(Default)]
pub struct Placed {
    /// Pods of `DaemonSets` and the like, by node.
    pub every_node: Map<String, Vec<Card>>,
    /// Other pods, by node.
    pub workloads: Map<String, Vec<Card>>,
    /// Pods without a known node.
    pub services: Vec<Card>,
    /// Whether the text lacks the node of some of them. Otherwise they have not been scheduled yet.
    pub untold: bool,
    /// Known products on nodes that are too small in the picture to show them.
    pub apart: Vec<Card>,
}

pub use crate::layout::diagram::on_nodes::node_of;

/// Assigns the pods, which must be sorted. Nodes in `small` have no room for cards.
pub(crate) fn place_some(report: &Ranked<'_>, pods: &mut dyn Iterator<Item = &Pod>, names: &Set<String>, small: &Set<&String>) -> Placed {
    let mut placed = Placed::default();
    let mut on_nodes: BTreeMap<String, PodsByWorkload<'_>> = BTreeMap::new();
    let mut nowhere = PodsByWorkload::new();
    let mut apart = PodsByWorkload::new();
    for pod in pods {
        let (groups, key) = match node_of(pod, names) {
            // For these nodes, only products that serve the cluster are drawn, once for all nodes.
            Some(node) if small.contains(&node) => match &pod.component {
                Some(it) => (&mut apart, (false, Some(it.role), it.product.clone(), "")),
                None => continue,
            },
            Some(node) => (on_nodes.entry(node).or_default(), key(pod)),
            None => {
                placed.untold |= pod.node.is_none() && pod_status(pod) != "Pending";
                (&mut nowhere, key(pod))
            }
        };
        groups.entry(key).or_default().push(pod);
    }
    for (node, groups) in on_nodes {
        for pods in groups.into_values() {
            let into = if per_node(&pods) { &mut placed.every_node } else { &mut placed.workloads };
            into.slot(node.clone(), Default::default).extend(cards::group_card(report, &pods, None, Detail::Name));
        }
    }
    let nodes: Vec<&String> = report.cluster.nodes.keys().collect();
    let mut taken = BTreeSet::new();
    for ((_, _, product, _), pods) in nowhere {
        if per_node(&pods) && countable(report, &pods, nodes.len()) && taken.insert(product.clone()) {
            for node in &nodes {
                let card = counted(report, &pods, &product, node);
                placed.every_node.slot((*node).clone(), Default::default).push(card);
            }
            continue;
        }
        let id = (recognised(&pods) && taken.insert(product.clone())).then_some(PartId::Product(product));
        placed.services.extend(cards::group_card(report, &pods, id, Detail::Job));
    }
    for ((_, _, product, _), pods) in apart {
        let id = taken.insert(product.clone()).then_some(PartId::Product(product));
        let well = pods.iter().filter(|pod| pod_health(report, pod) == Health::Ok).count();
        placed.apart.extend(cards::group_card(report, &pods, id, Detail::Job).map(|card| match card.health {
            // Pods on a few unreachable nodes do not matter here, because those nodes are reported themselves.
            Health::Unknown if well * 2 > pods.len() => Card { health: Health::Ok, ..card },
            _ => card,
        }));
    }
    placed
}

fn key(pod: &Pod) -> Key<'_> {
    match &pod.component {
        Some(component) => (false, Some(component.role), component.product.clone(), workload_of(pod)),
        None => (true, None, pod.id.namespace.clone().unwrap_or_default(), WorkloadId::around(pod).name()),
    }
}

/// Pods of a per-node product are grouped by workload, other pods all together.
fn workload_of(pod: &Pod) -> &str {
    match &pod.component {
        Some(component) if component.placement == Placement::PerNode => WorkloadId::around(pod).name(),
        _ => "",
    }
}

fn recognised(pods: &[&Pod]) -> bool {
    pods.iter().all(|pod| pod.component.is_some())
}

fn per_node(pods: &[&Pod]) -> bool {
    pods.iter().all(|pod| pod.component.as_ref().is_some_and(|it| it.placement == Placement::PerNode))
}

/// Whether pods can be assigned by counting: one for each node, both lists complete, and all in the same state,
/// because a pod in another state could not be assigned to a particular node.
fn countable(report: &Ranked<'_>, pods: &[&Pod], nodes: usize) -> bool {
    let scope = &report.cluster.scope;
    let listed = pods.iter().all(|pod| scope.covering(&Kind::Pod, pod.id.namespace.as_deref()).is_some());
    let mut ranks = pods.iter().map(|pod| pod_health(report, pod));
    let first = ranks.next();
    (1..=MAX_COUNTED_NODES).contains(&nodes)
        && pods.len() == nodes
        && listed
        && scope.covers_all(&Kind::Node)
        && ranks.all(|rank| Some(rank) == first)
}

fn counted(report: &Ranked<'_>, pods: &[&Pod], product: &str, node: &str) -> Card {
    Card {
        health: pods.iter().map(|pod| pod_health(report, pod)).max().unwrap_or_default(),
        presence: Drawn::Inferred,
        objects: pods.iter().map(|pod| pod.id.clone()).collect(),
        ..Card::new(
            PartId::Component { product: product.to_owned(), node: node.to_owned() },
            vec![Caption::Product(product.to_owned()), Caption::PlacedByCounting],
        )
    }
}
