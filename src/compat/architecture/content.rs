//! The content of the fixed-size architecture before its layout.

use crate::base::order::Set;
use crate::layout::architecture::placement::{Placed, place_some};
use crate::layout::architecture::plan::Entry;
use crate::layout::card::Card;
use crate::layout::health::Ranked;
use crate::layout::scene::Health;
use crate::model::component::Role;
use crate::model::object_ref::ObjectRef;
use crate::model::topology::Quorum;

/// A group of many nodes: a square for each, and cards for the unhealthy ones.
#[derive(Clone, Debug)]
#[deprecated(note = "use `layout::diagram::draw`")]
pub struct Pool {
    /// Its heading.
    pub card: Card,
    /// Ready nodes in thousandths; `None` if unknown.
    pub ready: Option<u32>,
    pub nodes: Vec<(ObjectRef, Health)>,
    pub ill: Vec<Card>,
}

#[derive(Clone, Debug, Default)]
#[deprecated(note = "use `layout::diagram::draw`")]
pub struct Plan {
    pub entry: Option<Entry>,
    pub control_plane: Vec<Column>,
    pub workers: Vec<Column>,
    /// Nodes drawn as one card each.
    pub tiles: Vec<Card>,
    /// Groups of nodes, if there are too many for cards.
    pub pools: Vec<Pool>,
    pub quorum: Option<(Card, Quorum)>,
    /// Whether each API server uses the etcd on its own node.
    pub stacked: bool,
    /// The address of that etcd, if a described API server shows it.
    pub etcd_address: Option<String>,
    pub services: Vec<Card>,
    /// Whether the nodes of the services are unknown.
    pub unplaced: bool,
    pub notes: Option<Card>,
}

/// Number of parts up to which the SVG stays responsive.
#[deprecated(note = "use `layout::diagram::draw`")]
pub const PARTS_CAP: usize = 480;

/// Font size of a node's name.
#[deprecated(note = "use `layout::diagram::draw`")]
pub const NODE_NAME: f32 = 15.0;

/// Assigns every pod that is not in `drawn` yet. Nodes in `small` have no room for cards.
#[deprecated(note = "use `layout::diagram::draw`")]
pub fn place(report: &Ranked<'_>, names: &Set<String>, drawn: &Set<&ObjectRef>, small: &Set<&String>) -> Placed {
    place_some(report, &mut report.cluster.pods.values().filter(|pod| !drawn.contains(&pod.id)), names, small)
}

/// A node drawn in detail.
#[deprecated(note = "use `layout::diagram::draw`")]
#[derive(Clone, Debug)]
pub struct Column {
    pub name: String,
    pub node: Card,
    /// Control-plane components in the order of [`Role`].
    pub control_plane: Vec<(Role, Card)>,
    pub every_node: Vec<Card>,
    pub workloads: Vec<Card>,
}
