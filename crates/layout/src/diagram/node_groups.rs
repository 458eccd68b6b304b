//! The node level with a band for each zone, pool, version or runtime.

use std::collections::BTreeMap;

use porthole_base::order::SharedSort;
use porthole_model::cluster::Cluster;
use porthole_model::node::Node;
use porthole_model::node_group;
use porthole_model::part::PartId;

use crate::diagram::card::ObjectCard;
use crate::diagram::chips::group;
use crate::diagram::focus::Focus;
use crate::diagram::machines::{MAX_NAMED, MAX_PANELS, Machines};
use crate::diagram::on_nodes::OnNodes;
use crate::health::Ranked;
use crate::natural::compare_names;
use crate::request::Grouping;
use crate::scene::{Caption, Part};

/// A property with more values does not group the nodes.
const MAX_GROUPS: usize = 100;

/// The chip that chooses a grouping.
pub fn chip(grouping: Grouping) -> PartId {
    group("grouping", grouping.as_str())
}

/// The groupings for which the text has values. That by role is the ordinary node level.
pub fn available(cluster: &Cluster) -> Vec<Grouping> {
    let has_values = |grouping: &Grouping| {
        let values: std::collections::BTreeSet<String> = cluster.nodes.keys().map(|name| value(cluster, name, *grouping)).collect();
        (2..=MAX_GROUPS).contains(&values.len())
    };
    Grouping::ALL.into_iter().filter(|grouping| *grouping != Grouping::Role).filter(has_values).collect()
}

/// Empty if the text does not show it.
fn value(cluster: &Cluster, name: &str, grouping: Grouping) -> String {
    cluster.nodes.get(name).and_then(|node| node_group::value(node, grouping.as_str())).unwrap_or_default()
}

/// `None` unless the request asks for a grouping.
pub(super) fn bands<'a>(
    report: &Ranked<'_>,
    focus: &Focus<'_>,
    on_nodes: &OnNodes<'_>,
    nodes: &[&'a ObjectCard],
) -> Option<Vec<Machines<'a>>> {
    let grouping = Grouping::ALL.into_iter().find(|grouping| *grouping != Grouping::Role && focus.is_opened(&chip(*grouping)))?;
    let mut by_value: BTreeMap<String, Vec<&ObjectCard>> = BTreeMap::new();
    for card in nodes {
        by_value.entry(value(&report.cluster, card.title(), grouping)).or_default().push(card);
    }
    if !(1..=MAX_GROUPS).contains(&by_value.len()) {
        return None;
    }
    let shares = (MAX_PANELS / by_value.len(), Some(MAX_NAMED / by_value.len()));
    let mut groups: Vec<_> = by_value.into_iter().collect();
    groups.order_by(|(one, _), (other, _)| one.is_empty().cmp(&other.is_empty()).then_with(|| compare_names(one, other)));
    let mut bands = Vec::new();
    for (value, cards) in groups {
        let states: Vec<bool> = cards.iter().filter_map(|card| report.cluster.nodes.get(card.title()).and_then(Node::is_ready)).collect();
        let small = |count: usize| u32::try_from(count).unwrap_or(u32::MAX);
        let ready = (!states.is_empty()).then(|| small(states.iter().filter(|is_ready| **is_ready).count()));
        let name = if value.is_empty() { Caption::NoValue(grouping) } else { Caption::Name(value.clone()) };
        let title = Part::band_with(group(grouping.as_str(), &value), name, [Caption::NodesReady(small(cards.len()), ready)]);
        bands.push(Machines::new(report, focus, on_nodes, title, cards, shares));
    }
    Some(bands)
}
