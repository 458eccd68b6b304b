//! The way into the cluster, before layout.

use crate::scene::Part;

/// Access to the cluster: kubectl and the address that it uses.
#[derive(Clone, Debug)]
pub(crate) struct Entry {
    pub kubectl: Part,
    pub endpoint: Part,
    /// The node whose API server is the only one behind the address; `None` if it may be any.
    pub only: Option<String>,
}
