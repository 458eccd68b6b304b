//! What an edge between two parts is for.

use serde::{Deserialize, Serialize};

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum EdgePurpose {
    /// kubectl sends commands to the cluster.
    Command,
    /// The endpoint forwards requests to an API server.
    Request,
    /// An API server reads and writes the cluster's state.
    Store,
    /// The etcd members replicate to each other.
    Agree,
    /// A Service distributes connections to its pods.
    Spread,
}
