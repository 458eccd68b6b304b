//! The content of the picture before layout: cards, columns, services.

use crate::layout::card::Card;
use crate::model::component::Role;

#[doc(hidden)]
#[expect(deprecated, reason = "the released paths")]
pub use crate::compat::architecture::content::{Plan, Pool};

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

/// Access to the cluster: kubectl and the address that it uses.
#[derive(Clone, Debug)]
pub struct Entry {
    pub kubectl: Card,
    pub endpoint: Card,
    /// The node whose API server is the only one behind the address; `None` if it may be any.
    pub only: Option<String>,
}
