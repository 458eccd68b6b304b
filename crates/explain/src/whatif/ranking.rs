//! The single points of failure of a cluster: every single failure is tried, and ranked by what users lose.

use std::cmp::Reverse;

use porthole_base::i18n::Phrase;
use porthole_base::order::SharedSort;
use porthole_model::cluster::Cluster;
use porthole_model::node::Node;
use serde::{Deserialize, Serialize};

use crate::whatif::Loss;
use crate::whatif::failure::{Failure, What, zone_names};
use crate::whatif::known::Known;
use crate::whatif::loss::{Lost, loss, lost, outcome};
use crate::whatif::pod::alone;
use crate::whatif::situation::Situation;
use crate::whatif::situation::control_plane::endpoint_node;
use crate::whatif::users::Tier;

/// A single failure that takes something down.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Point {
    /// What fails.
    pub failure: Failure,
    /// Smaller failures on the same node that are just as severe, such as that of its etcd member.
    pub enough: Vec<Failure>,
    /// What is lost.
    pub outcome: Phrase,
    /// The size of the loss, for ranking.
    pub loss: Loss,
}

/// How bad a failure is; the fields are compared in order.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
struct Rank {
    /// While nothing can be changed, no other failure can be repaired.
    is_halted: bool,
    /// Ingress or DNS is down until an operator intervenes.
    is_wide_and_stuck: bool,
    /// Applications that are down until an operator intervenes.
    stuck: usize,
    /// Ingress or DNS is down.
    is_wide: bool,
    /// Applications that recover on their own.
    down: usize,
    /// Breaks ties by kubectl access, add-ons and number of pods.
    loss: Loss,
}

impl Rank {
    fn new(lost: &Lost<'_>, loss: Loss) -> Self {
        let applications = |stuck: bool| lost.gone.iter().filter(|it| it.tier == Tier::Application && it.stuck == stuck).count();
        Self {
            is_halted: loss.grave == 3,
            is_wide_and_stuck: lost.gone.iter().any(|it| it.stuck && it.tier < Tier::Application),
            stuck: applications(true),
            is_wide: lost.impact.is_wide,
            down: applications(false),
            loss,
        }
    }
}

/// In larger clusters, the other nodes are assumed to have enough capacity.
const LARGE_CLUSTER_NODES: usize = 50;
/// With more nodes than this, the ranking is too slow to compute unless the user requests it.
pub const MOST: usize = 500;

/// Every single failure that causes an outage, worst first, and the number of failures simulated.
pub fn single_points(cluster: &Cluster) -> (Vec<Point>, usize) {
    if !cluster.lists_replicas() {
        return (Vec::new(), 0);
    }
    let mut known = Known::new(cluster);
    known.replicas.index_workloads();
    known.assumes_capacity = known.nodes.len() > LARGE_CLUSTER_NODES;
    let works = |name: &&&str| cluster.nodes.get(**name).is_none_or(Node::answers);
    let mut whole: Vec<Failure> = known.nodes.iter().filter(works).map(|it| Failure::new(What::Power, it)).collect();
    let zones = zone_names(cluster);
    if zones.len() > 1 {
        whole.extend(zones.iter().map(|it| Failure::new(What::Zone, it)));
    }
    let components = components(&known);
    let count = whole.len() + components.len();
    let mut points: Vec<(Rank, Point)> = whole.into_iter().filter_map(|it| point(&known, it)).collect();
    for (rank, component) in components.into_iter().filter_map(|it| point(&known, it)) {
        let around = |it: &&mut Point| {
            it.failure.what == What::Power && it.failure.of == component.failure.of && it.loss.grave == component.loss.grave
        };
        match points.iter_mut().map(|it| &mut it.1).find(around) {
            Some(node) => node.enough.push(component.failure),
            None => points.push((rank, component)),
        }
    }
    points.order_by_key(|it| Reverse(it.0));
    (points.into_iter().map(|(_, point)| point).collect(), count)
}

/// The failures of single components, as opposed to whole nodes.
fn components(known: &Known<'_>) -> Vec<Failure> {
    let members = &known.cluster.topology.control_plane;
    let of = |what| members.iter().map(move |it| Failure::new(what, &it.node));
    // If the endpoint is a node's own address, there is no load balancer that could fail.
    let balancer = members.len() > 1 && !known.cluster.endpoints.is_empty() && endpoint_node(known.cluster).is_none();
    let balancer = balancer.then(|| Failure::new(What::Balancer, ""));
    of(What::Etcd).chain(of(What::ApiServer)).chain(balancer).chain(alone(known)).collect()
}

/// Simulates one failure; `None` if it causes no outage.
fn point(known: &Known<'_>, failure: Failure) -> Option<(Rank, Point)> {
    let all = [failure];
    let situation = Situation::new(known, &all);
    let lost = lost(&situation);
    let loss = loss(&situation, &lost);
    let outcome = loss.is_outage().then(|| outcome(&situation, &lost))?;
    let rank = Rank::new(&lost, loss);
    let [failure] = all;
    Some((rank, Point { failure, enough: Vec::new(), outcome, loss }))
}
