//! The parts of the architecture's fixed-size layout.
#![allow(deprecated, reason = "these items refer to each other")]

#[deprecated(note = "use `layout::diagram::draw`")]
pub mod bands;
#[deprecated(note = "use `layout::diagram::draw`")]
pub mod cards;
#[deprecated(note = "use `layout::diagram::draw`")]
pub mod columns;
pub(crate) mod content;
#[deprecated(note = "use `layout::diagram::draw`")]
pub mod flow;
#[deprecated(note = "use `layout::diagram::draw`")]
pub mod grid;
#[deprecated(note = "use `layout::diagram::draw`")]
pub mod nodes;
#[deprecated(note = "use `layout::diagram::draw`")]
pub mod placement;
#[deprecated(note = "use `layout::diagram::draw`")]
pub mod pools;
#[deprecated(note = "use `layout::diagram::draw`")]
pub mod routes;
#[deprecated(note = "use `model::query::workload::workload_name`, which keeps the ordinal of a pod without a known owner")]
pub mod workload;

use crate::base::order::SharedSort;
use crate::base::order::{self, Map, Set};
use crate::layout::architecture::flow::two_line_width;
use crate::layout::architecture::gather::{PARTS_CAP, entry, etcd_address, notes, quorum};
use crate::layout::architecture::placement::Placed;
use crate::layout::architecture::plan::Plan;
use crate::layout::card::Card;
use crate::layout::health::Ranked;
use crate::layout::natural::compare_names;
use crate::model::component::Role;
use crate::model::node::Node;
use crate::model::object_ref::ObjectRef;
use crate::model::part::{PartId, Section};
use crate::model::topology::EtcdLayout;
use crate::report::Report;

const COLUMNS_CAP: usize = 12;
const SERVICES_CAP: usize = 36;
/// If more nodes than this are not drawn as columns, they are grouped.
const TILES_CAP: usize = 50;
/// Maximum number of parts in a column.
const PARTS_OF_COLUMN: usize = 24;

/// Plans the picture of a report.
#[deprecated(note = "use `layout::diagram::draw`")]
pub fn plan(report: &Report) -> Plan {
    let report = &Ranked::new(report);
    let cluster = &report.cluster;
    let topology = &cluster.topology;
    let names = nodes::names(report);
    let members = order::set(topology.control_plane.iter().map(|it| &it.node));
    let roles = [Role::ApiServer, Role::Etcd, Role::ControllerManager, Role::Scheduler];
    let drawn: Set<&ObjectRef> =
        topology.control_plane.iter().flat_map(|it| roles.into_iter().filter_map(|role| it.presence(role)?.pod())).collect();
    let is_control_plane = |name: &&String| members.contains(name) || cluster.nodes.get(*name).is_some_and(Node::is_control_plane);
    let (mut decide, mut work): (Vec<&String>, Vec<&String>) = names.iter().partition(is_control_plane);
    decide.order_by(|a, b| compare_names(a, b));
    work.order_by(|a, b| compare_names(a, b));

    let mut pods_of: Map<String, Vec<&ObjectRef>> = Map::new();
    for pod in cluster.pods.values() {
        if let Some(node) = placement::node_of(pod, &names) {
            pods_of.slot(node, Default::default).push(&pod.id);
        }
    }
    let full_decide = decide.len().min(COLUMNS_CAP);
    let full_work = if work.len() + full_decide <= COLUMNS_CAP { work.len() } else { 0 };
    let small: Vec<&String> = decide.iter().skip(full_decide).chain(work.iter().skip(full_work)).copied().collect();
    let mut placed = placement::place(report, &names, &drawn, &order::set(small.iter().copied()));
    let columns = |of: &[&String], count: usize, placed: &mut Placed| {
        of.iter().take(count).map(|name| nodes::column(report, name, placed)).collect::<Vec<_>>()
    };
    let control_plane = columns(&decide, full_decide, &mut placed);
    let workers = columns(&work, full_work, &mut placed);
    let unplaced = placed.untold && !placed.services.is_empty();
    placed.services.extend(placed.apart);
    let services = cards::cap_cards(placed.services, SERVICES_CAP, more(Section::ClusterServices));
    let room = PARTS_CAP - 8 - services.len() - (full_decide + full_work) * PARTS_OF_COLUMN;
    let tiles: Vec<Card> = small.iter().map(|name| nodes::tile(report, name, &pods_of)).collect();
    let (tiles, pools) =
        if tiles.len() > TILES_CAP { (Vec::new(), pools::pools(report, &small, tiles, room)) } else { (tiles, Vec::new()) };
    Plan {
        entry: entry(report, !names.is_empty() || !cluster.pods.is_empty()),
        quorum: topology.quorum.map(|it| (quorum(report), it)),
        stacked: topology.etcd == EtcdLayout::Stacked,
        etcd_address: etcd_address(report),
        tiles,
        pools,
        control_plane,
        workers,
        services,
        unplaced,
        notes: notes(report),
    }
}

fn more(section: Section) -> PartId {
    PartId::Section { of: "+".to_owned(), section }
}

/// Width of a node's card.
#[deprecated(note = "use `layout::diagram::draw`")]
pub fn tile_width(tiles: &[Card]) -> f32 {
    if tiles.len() > 60 { 168.0 } else { tiles.iter().map(two_line_width).fold(168.0, f32::max).min(300.0) }
}
