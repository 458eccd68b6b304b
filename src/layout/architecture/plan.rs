//! The content of the picture before layout: cards, columns, services.

use crate::layout::card::Card;
use crate::layout::scene::Health;
use crate::model::component::Role;
use crate::model::object_ref::ObjectRef;
use crate::model::topology::Quorum;

/// A node drawn in detail.
#[derive(Clone, Debug)]
pub struct Column {
    pub name: String,
    pub node: Card,
    /// Control-plane components in the order of [`Role`].
    pub control_plane: Vec<(Role, Card)>,
    pub every_node: Vec<Card>,
    pub workloads: Vec<Card>,
}

/// A group of many nodes: a square for each, and cards for the unhealthy ones.
#[derive(Clone, Debug)]
pub struct Pool {
    /// Its heading.
    pub card: Card,
    /// Ready nodes in thousandths; `None` if unknown.
    pub ready: Option<u32>,
    pub nodes: Vec<(ObjectRef, Health)>,
    pub ill: Vec<Card>,
}

/// Access to the cluster: kubectl and the address that it uses.
#[derive(Clone, Debug)]
pub struct Entry {
    pub kubectl: Card,
    pub endpoint: Card,
    /// The node whose API server is the only one behind the address; `None` if it may be any.
    pub only: Option<String>,
}

#[derive(Clone, Debug, Default)]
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
