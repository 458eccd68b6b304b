//! Report → [`Plan`]: groups, their tiles, and pods without a node.

use std::collections::BTreeMap;

use crate::base::order::SharedSort;
use crate::diagnose::pod_placement::{Placing, place_pods};
use crate::layout::card::Card;
use crate::layout::health::Ranked;
use crate::layout::natural::compare_names;
use crate::layout::nodes::level::Level;
use crate::layout::nodes::tile::{self, Tile, count_pods};
use crate::layout::request::is_wanted;
use crate::layout::request::{Grouping, LayoutRequest};
use crate::layout::scene::{Caption, Drawn, Health};
use crate::model::node_group;
use crate::model::part::PartId;
use crate::model::pod::Pod;
use crate::report::Report;

/// If there are more groups than this, they start folded.
pub const OPEN_GROUPS: usize = 60;

/// A group of nodes with a common property.
#[derive(Clone, Debug)]
pub struct Group {
    /// Its heading.
    pub card: Card,
    /// Whether it is folded into one line.
    pub folded: bool,
    /// How many nodes it has.
    pub nodes: usize,
    /// Ready nodes in thousandths; `None` if unknown.
    pub ready: Option<u32>,
    /// Its nodes; empty if it is folded.
    pub tiles: Vec<Tile>,
}

#[derive(Clone, Debug, Default)]
pub struct Plan {
    /// Groups, in their order.
    pub groups: Vec<Group>,
    /// Pods that are not known to be on any of the nodes.
    pub elsewhere: Vec<Tile>,
}

impl Plan {
    /// How many nodes there are.
    pub fn nodes(&self) -> usize {
        self.groups.iter().map(|it| it.nodes).sum()
    }
}

/// Plans the picture of a report.
pub fn plan(report: &Report, request: &LayoutRequest) -> Plan {
    let report = &Ranked::new(report);
    let cluster = &report.cluster;
    let Placing { nodes: mut names, by_name, mut waiting, mut unplaced } = place_pods(cluster);
    let is_shown = |pod: &Pod| is_wanted(request, pod.id.namespace.as_deref());
    waiting.retain(|pod| is_shown(pod));
    unplaced.retain(|pod| is_shown(pod));
    let rich = Level::for_nodes(names.len()).is_rich();
    names.order_by(|a, b| compare_names(a, b));
    let mut groups: BTreeMap<(Rank, String), Vec<&str>> = BTreeMap::new();
    for name in names {
        let value = cluster.nodes.get(name).and_then(|it| node_group::value(it, request.grouping.as_str()));
        groups.entry(rank(request.grouping, value)).or_default().push(name);
    }
    let mut groups: Vec<_> = groups.into_iter().collect();
    groups.order_by(|((rank, a), _), ((other, b), _)| rank.cmp(other).then_with(|| compare_names(a, b)));
    let folds = groups.len() > OPEN_GROUPS;
    let tile = |name: &str| {
        let mut pods: Vec<&Pod> = cluster.pods_on(name).chain(by_name.get(name).into_iter().flatten().copied()).collect();
        pods.retain(|pod| is_shown(pod));
        if by_name.contains_key(name) {
            pods.order_by(|a, b| a.id.cmp(&b.id));
        }
        tile::node_tile(report, name, &pods, rich)
    };
    let groups = groups.into_iter().map(|((rank, value), names)| {
        let id = PartId::Group { by: request.grouping.as_str().to_owned(), name: value.clone() };
        let folded = folds != request.toggled.contains(&id);
        let title = if rank == Rank::NotKnown { Caption::NoValue(request.grouping) } else { Caption::Name(value) };
        group(report, id, title, &names, folded, &tile)
    });
    Plan { groups: groups.collect(), elsewhere: apart(report, &waiting, &unplaced) }
}

/// The sort key of a group.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Rank {
    ControlPlane,
    Named,
    NotKnown,
}

fn rank(by: Grouping, value: Option<String>) -> (Rank, String) {
    match value {
        Some(value) if by == Grouping::Role && value == "control-plane" => (Rank::ControlPlane, value),
        Some(value) if !value.is_empty() => (Rank::Named, value),
        _ => (Rank::NotKnown, String::new()),
    }
}

fn group(report: &Ranked<'_>, id: PartId, title: Caption, names: &[&str], folded: bool, tile: &dyn Fn(&str) -> Tile) -> Group {
    let (card, ready) = heading(report, id, title, names);
    let tiles = if folded { Vec::new() } else { names.iter().map(|name| tile(name)).collect() };
    Group { card, folded, nodes: names.len(), ready, tiles }
}

/// The heading of a group, and its ready nodes in thousandths.
pub fn heading(report: &Ranked<'_>, id: PartId, title: Caption, names: &[&str]) -> (Card, Option<u32>) {
    let states = || names.iter().map(|name| report.cluster.nodes.get(*name).and_then(crate::model::node::Node::is_ready));
    let ready = states().any(|it| it.is_some()).then(|| count_pods(states().filter(|it| *it == Some(true)).count()));
    let all = count_pods(names.len());
    // A group is broken only if none of its nodes is ready.
    let health = match ready {
        None => Health::Unknown,
        Some(0) => Health::Broken,
        Some(ready) if ready < all => Health::Look,
        Some(_) => Health::Ok,
    };
    let permille = ready.map(|it| count_pods((u64::from(it) * 1000 / u64::from(all.max(1))).try_into().unwrap_or(0)));
    (Card { health, ..Card::new(id, vec![title, Caption::NodesReady(all, ready)]) }, permille)
}

/// Pending pods, and pods whose node is unknown.
fn apart(report: &Ranked<'_>, waiting: &[&Pod], unplaced: &[&Pod]) -> Vec<Tile> {
    let tile = |name: &str, pods: &[&Pod], caption: Caption, presence: Drawn| {
        let (cells, _) = tile::squares(report, pods);
        let worst = cells.iter().map(|(_, health)| *health).max()?;
        let health = if presence == Drawn::Seen { worst.max(Health::Look) } else { Health::Unknown };
        let id = PartId::Group { by: "pods".to_owned(), name: name.to_owned() };
        Some(Tile { card: Card { health, presence, ..Card::new(id, vec![caption]) }, lines: 0, meters: Vec::new(), cells })
    };
    let waiting = tile("waiting", waiting, Caption::PodsWaiting(count_pods(waiting.len())), Drawn::Seen);
    let unplaced = tile("unplaced", unplaced, Caption::PodsUnplaced(count_pods(unplaced.len())), Drawn::NotShown);
    waiting.into_iter().chain(unplaced).collect()
}
