//! What runs on each node: pods by their row or their name, and the agents of every node also by counting.

use std::collections::{BTreeMap, BTreeSet};

use porthole_base::kind::Kind;
use porthole_base::order::SharedSort;
use porthole_model::cluster::Cluster;
use porthole_model::component::{Placement, Role};
use porthole_model::identity::WorkloadId;
use porthole_model::object_ref::ObjectRef;
use porthole_model::part::PartId;
use porthole_model::pod::Pod;
use porthole_model::products;
use porthole_model::topology::Presence;

use crate::diagram::Survey;
use crate::diagram::card::ObjectCard;
use crate::diagram::card::pods::{of_pod, of_pods};
use crate::health::{Ranked, pod_health};
use crate::scene::{Caption, Drawn, Symbol};

/// A card that is placed by counting lists the pods of all nodes, so with more nodes their product is drawn once.
const MAX_COUNTED_NODES: usize = 200;

/// The pods of the products that run on every node, by role, product and workload.
type Agents<'a> = BTreeMap<(Role, &'a str, &'a str), Vec<&'a Pod>>;

pub(super) struct OnNodes<'a> {
    cluster: &'a Cluster,
    /// The static pods whose node is only known from their name.
    by_name: BTreeMap<String, Vec<&'a Pod>>,
    /// The pods that the control plane draws.
    core: BTreeSet<&'a ObjectRef>,
    /// The agents without a known node of which each node must have one.
    counted: Agents<'a>,
}

/// The node of a pod: from its row, else, for a static pod, from the end of its name.
pub(crate) fn node_of(pod: &Pod, names: &BTreeSet<String>) -> Option<String> {
    if pod.node.is_some() {
        return pod.node_name().map(str::to_owned);
    }
    let is_static = pod.component.as_ref().is_some_and(|component| component.placement == Placement::Static);
    let mut endings = pod.id.name.match_indices('-').filter_map(|(at, _)| pod.id.name.get(at + 1..));
    endings.find(|name| is_static && names.contains(*name)).map(str::to_owned)
}

impl<'a> OnNodes<'a> {
    pub(crate) fn new(report: &'a Ranked<'a>, survey: &Survey) -> Self {
        let cluster = &report.cluster;
        let core = cluster.topology.control_plane.iter().flat_map(|member| member.components()).filter_map(Presence::pod).collect();
        let (mut by_name, mut nowhere) = (BTreeMap::<_, Vec<_>>::new(), Vec::new());
        for (_, pod) in survey.unplaced.iter().filter_map(|at| cluster.pods.nth(*at)) {
            match node_of(pod, &survey.node_names) {
                Some(node) => by_name.entry(node).or_default().push(pod),
                None => nowhere.push(pod),
            }
        }
        let (mut counted, mut products) = (agents_among(nowhere), BTreeSet::new());
        counted.retain(|(_, product, _), pods| is_countable(report, pods) && products.insert(*product));
        Self { cluster, by_name, core, counted }
    }

    /// Whether a pod without a known node has a card inside the nodes.
    pub(crate) fn is_counted(&self, pod: &Pod) -> bool {
        self.counted.values().flatten().any(|own| own.id == pod.id)
    }

    /// The pods of a node that have not finished, without those of the control plane.
    pub(crate) fn pods(&self, node: &str) -> Vec<&'a Pod> {
        let mut pods: Vec<&Pod> = self.cluster.pods_on(node).chain(self.by_name.get(node).into_iter().flatten().copied()).collect();
        pods.retain(|pod| !pod.has_finished() && !self.core.contains(&pod.id));
        pods.order_by(|one, other| one.id.cmp(&other.id));
        pods
    }

    /// The cards of the agents on a node, other than its kubelet.
    pub(crate) fn agents(&self, report: &Ranked<'_>, node: &str) -> Vec<ObjectCard> {
        let mut cards = Vec::new();
        for ((_, product, _), pods) in agents_among(self.pods(node)) {
            let worst = pods.iter().rev().max_by_key(|pod| pod_health(report, pod));
            if let Some(card) = worst.map(|pod| of_pod(report, Caption::Product(product.to_owned()), Symbol::of_product(product), pod)) {
                cards.push(ObjectCard { objects: ids(&pods), ..card });
            }
        }
        for ((_, product, _), pods) in self.counted.iter().filter(|_| self.cluster.nodes.contains_key(node)) {
            let mut card = on_node(product, node);
            let all = of_pods(report, card.id.clone(), card.name.clone(), card.symbol, pods);
            (card.health, card.state, card.presence, card.objects) = (all.health, all.state, Drawn::Inferred, ids(pods));
            card.details.push(Caption::PlacedByCounting);
            card.explain_colour(report);
            cards.push(card);
        }
        cards.extend(self.unseen_network(node));
        cards
    }

    /// The agent of a known pod network, if no list could have shown its pods.
    fn unseen_network(&self, node: &str) -> Option<ObjectCard> {
        let network = self.cluster.cni.as_ref()?.value.as_str();
        if self.cluster.pods_of(Role::Cni).next().is_some() || self.cluster.scope.covers_all(&Kind::Pod) {
            return None;
        }
        let agent = products::all_products().find(|product| product.role == Role::Cni && product.cni == Some(network));
        let card = on_node(agent.map_or(network, |product| product.id), node);
        Some(ObjectCard { presence: Drawn::NotShown, state: Some(Caption::NamespaceNotPasted), ..card })
    }
}

fn on_node(product: &str, node: &str) -> ObjectCard {
    ObjectCard::new(PartId::component(product, node), Caption::Product(product.to_owned()), Symbol::of_product(product))
}

fn ids(pods: &[&Pod]) -> Vec<ObjectRef> {
    pods.iter().map(|pod| pod.id.clone()).collect()
}

fn agents_among(pods: Vec<&Pod>) -> Agents<'_> {
    let mut agents = Agents::new();
    for pod in pods {
        if let Some(component) = pod.component.as_ref().filter(|component| component.placement == Placement::PerNode) {
            agents.entry((component.role, &component.product, WorkloadId::around(pod).name())).or_default().push(pod);
        }
    }
    agents
}

/// There must be one pod for each node, in complete lists. If their states differed, the node of each state would be unknown.
fn is_countable(report: &Ranked<'_>, pods: &[&Pod]) -> bool {
    let (scope, nodes) = (&report.cluster.scope, report.cluster.nodes.len());
    let is_like_first = |pod: &&Pod| pods.first().is_some_and(|first| pod_health(report, first) == pod_health(report, pod));
    let is_listed = |pod: &&Pod| scope.covering(&Kind::Pod, pod.id.namespace.as_deref()).is_some();
    nodes <= MAX_COUNTED_NODES
        && pods.len() == nodes
        && scope.covers_all(&Kind::Node)
        && pods.iter().all(is_listed)
        && pods.iter().all(is_like_first)
}
