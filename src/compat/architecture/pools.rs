//! Groups many nodes by pool, zone or role. Each node keeps a square, and unhealthy ones get a card.

use std::cmp::Reverse;

use crate::base::order::SharedSort;
use crate::base::order::{Map, Set};
use crate::layout::architecture::cards;
use crate::layout::architecture::plan::Pool;
use crate::layout::card::Card;
use crate::layout::health::Ranked;
use crate::layout::natural::compare_names;
use crate::layout::nodes::gather::heading;
use crate::layout::request::Grouping;
use crate::layout::scene::{Caption, Health};
use crate::model::cluster::Cluster;
use crate::model::node_group;
use crate::model::object_ref::ObjectRef;
use crate::model::part::{PartId, Section};

/// Maximum number of groups.
const MOST: usize = 24;
/// Maximum number of cards in a group.
const CARDS: usize = 48;
/// Maximum number of cards for healthy nodes with unhealthy pods.
const LOOK: usize = 8;

/// Groups these nodes, whose cards are `tiles`, using no more parts than `room`.
pub fn pools(report: &Ranked<'_>, names: &[&String], tiles: Vec<Card>, room: usize) -> Vec<Pool> {
    let by = common(&report.cluster, names);
    let mut groups: Map<(bool, String), Vec<(&str, Card)>> = Map::new();
    for (name, tile) in names.iter().zip(tiles) {
        let value = value(&report.cluster, name, by);
        groups.slot((value.is_none(), value.unwrap_or_default()), Vec::new).push((name, tile));
    }
    let mut groups: Vec<_> = groups.into_iter().collect();
    groups.order_by(|((rank, a), _), ((other, b), _)| rank.cmp(other).then_with(|| compare_names(a, b)));
    let most = (room / groups.len().max(1)).saturating_sub(2).clamp(4, CARDS);
    let pool = |((unknown, value), nodes): ((bool, String), Vec<(&str, Card)>)| {
        let id = PartId::Group { by: by.as_str().to_owned(), name: value.clone() };
        let title = if unknown { Caption::NoValue(by) } else { Caption::Name(value.clone()) };
        let names: Vec<&str> = nodes.iter().map(|(name, _)| *name).collect();
        let (mut card, ready) = heading(report, id, title, &names);
        let squares: Vec<(ObjectRef, Health)> = nodes.iter().map(|(name, tile)| (ObjectRef::node(*name), tile.health)).collect();
        let mut cards: Vec<Card> = nodes.into_iter().map(|(_, tile)| tile).filter(|it| it.health >= Health::Look).collect();
        if !cards.is_empty() {
            card.health = card.health.max(Health::Look);
        }
        // Worst first: broken nodes, then those with most unhealthy pods.
        cards.order_by_key(|it| Reverse((it.health, it.objects.len())));
        let broken = cards.iter().filter(|it| it.health == Health::Broken).count();
        let more = PartId::Section { of: format!("{value}+"), section: Section::Workloads };
        Pool { card, ready, nodes: squares, ill: cards::cap_cards(cards, (broken + LOOK).min(most), more) }
    };
    groups.into_iter().map(pool).collect()
}

/// The property to group by: the first of pool, zone and role that most nodes have, with only a few values.
fn common(cluster: &Cluster, names: &[&String]) -> Grouping {
    let tells = |by: &Grouping| {
        let values: Vec<String> = names.iter().filter_map(|name| value(cluster, name, *by)).collect();
        let known = values.len() * 10 >= names.len() * 9;
        let different: Set<String> = values.into_iter().collect();
        known && (2..=MOST).contains(&different.len())
    };
    [Grouping::Pool, Grouping::Zone].into_iter().find(tells).unwrap_or(Grouping::Role)
}

fn value(cluster: &Cluster, name: &str, by: Grouping) -> Option<String> {
    cluster.nodes.get(name).and_then(|it| node_group::value(it, by.as_str())).filter(|it| !it.is_empty())
}
