//! The way into the cluster, before layout.

use crate::card::Card;

/// Access to the cluster: kubectl and the address that it uses.
#[derive(Clone, Debug)]
pub(crate) struct Entry {
    pub kubectl: Card,
    pub endpoint: Card,
    /// The node whose API server is the only one behind the address; `None` if it may be any.
    pub only: Option<String>,
}
