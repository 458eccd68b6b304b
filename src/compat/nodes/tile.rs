//! The content of a node's tile.

use crate::layout::architecture::nodes::short_version;
use crate::layout::card::Card;
use crate::layout::health::{Ranked, Readiness, node_health, pod_health};
use crate::layout::nodes::capacity::{self, Meter};
use crate::layout::scene::{Caption, Drawn, Health};
use crate::model::node::Node;
use crate::model::object_ref::ObjectRef;
use crate::model::part::PartId;
use crate::model::pod::Pod;

#[doc(hidden)]
pub use crate::compat::f09e732::layout_nodes_tile::*;

/// A tile before layout.
#[derive(Clone, Debug)]
pub struct Tile {
    /// Its name and the captions beside and below it.
    pub card: Card,
    /// How many of its captions are lines below the name.
    pub lines: usize,
    /// Its bars.
    pub meters: Vec<Meter>,
    /// Its squares.
    pub cells: Vec<(ObjectRef, Health)>,
}

pub use crate::layout::nodes::captions::{is_line, is_of_meter};

/// The tile of a node; `rich` includes everything known about it.
pub fn node_tile(report: &Ranked<'_>, name: &str, pods: &[&Pod], rich: bool) -> Tile {
    let node = report.cluster.nodes.get(name);
    let mut card =
        Card { objects: vec![ObjectRef::node(name)], ..Card::new(PartId::Node(name.to_owned()), vec![Caption::Name(name.to_owned())]) };
    let (cells, ready) = squares(report, pods);
    let unfinished = pods.iter().filter(|pod| !report.has_finished(pod)).count();
    if unfinished > 0 {
        card.captions.push(Caption::PodsReady(ready, count_pods(unfinished)));
    }
    let (mut lines, mut meters) = (Vec::new(), Vec::new());
    match node {
        None => (card.presence, card.health) = (Drawn::Inferred, Health::Unknown),
        Some(node) => {
            card.health = node_health(report, node);
            if rich {
                lines = below(node);
                meters = capacity::meters(report, node);
            }
        }
    }
    let line_count = lines.len();
    card.captions.extend(lines);
    card.captions.extend(meters.iter().map(|it| it.caption.clone()));
    Tile { card, lines: line_count, meters, cells }
}

/// A square for each pod, and how many are ready.
pub fn squares(report: &Ranked<'_>, pods: &[&Pod]) -> (Vec<(ObjectRef, Health)>, u32) {
    let cells = pods.iter().map(|pod| (pod.id.clone(), pod_health(report, pod))).collect();
    (cells, Readiness::of(report, pods.iter().copied()).ready)
}

/// Converts a count to the `u32` that captions use, saturating.
pub fn count_pods(n: usize) -> u32 {
    u32::try_from(n).unwrap_or(u32::MAX)
}

/// The lines below the name: problems, properties of the node, taints.
fn below(node: &Node) -> Vec<Caption> {
    let status = node.status.iter().flat_map(|it| it.value.split(',')).filter(|it| *it != "Ready");
    let conditions = node.conditions.iter().filter(|(kind, it)| it.value.status == "True" && is_bad(kind)).map(|(kind, _)| kind.as_str());
    let trouble: Vec<&str> = status.chain(conditions).collect();
    let version = node.version.as_ref().map(|it| short_version(&it.value).to_owned());
    let roles = node.roles.iter().cloned().collect::<Vec<_>>().join(",");
    let mut lines = Vec::new();
    if !trouble.is_empty() {
        lines.push(Caption::Trouble(trouble.join(" · ")));
    }
    if version.is_some() || !roles.is_empty() {
        lines.push(Caption::NodeLine { ip: None, roles, version });
    }
    lines.extend(taint(node));
    lines
}

/// Whether a condition reports a problem when it is True. Sources: the API reference of Node; the node-problem-detector's configuration.
fn is_bad(condition: &str) -> bool {
    ["Pressure", "Unavailable", "Deadlock", "Filesystem", "Problem"].iter().any(|end| condition.ends_with(end))
        || condition.starts_with("Frequent")
}

/// The most informative taint: one set by users before one set by Kubernetes, that of the role last.
fn taint(node: &Node) -> Option<Caption> {
    let taints = node.taints.as_ref()?;
    let rank = |taint: &str| (taint.starts_with("node.kubernetes.io/"), taint.starts_with("node-role.kubernetes.io/"));
    let first = taints.iter().map(|it| it.value.as_str()).min_by_key(|it| rank(it))?;
    // The domain of the key says little and would take half the line.
    let (key, rest) = first.split_at(first.find(['=', ':']).unwrap_or(first.len()));
    let short = format!("{}{rest}", key.rsplit('/').next().unwrap_or(key));
    Some(Caption::Taint(short, count_pods(taints.len() - 1)))
}
