//! How a card of the application map looks.

use serde::{Deserialize, Serialize};

/// The look of a card. Its captions are its name, its port, its details and its fields, in this order.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Face {
    pub symbol: Symbol,
    /// Whether its fault is not part of the open incident.
    pub is_muted: bool,
}

impl Face {
    /// The height of a card with nothing but its name.
    pub(crate) const SMALL: f32 = 28.0;
    /// The height of a card with a second line for its pods and its port.
    pub(crate) const PLAIN: f32 = 50.0;
    /// The height of each further line.
    pub(crate) const LINE: f32 = 17.0;
    /// Where the name begins, after the icon.
    pub(crate) const INDENT: f32 = 32.0;
    /// The margin of the other lines.
    pub(crate) const PAD: f32 = 11.0;
}

/// What a card stands for. Each has its own icon.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Symbol {
    /// A Deployment, or pods without a known controller.
    Workload,
    StatefulSet,
    DaemonSet,
    /// A Job or a `CronJob`.
    Job,
    /// A database or a cache.
    Database,
    /// A message broker.
    Queue,
    /// Several workloads with the same fault.
    Group,
    /// An Ingress, a route, a gateway, a load balancer or a node port.
    Entry,
    /// A host outside the cluster.
    Outside,
    /// A Service that has no workload, or several.
    Service,
    Config,
    Secret,
    /// A claim, a volume or a storage class.
    Volume,
    /// A policy, a budget, a quota or a webhook.
    Guard,
    Other,
}

impl Symbol {
    /// Whether it runs pods.
    pub(crate) fn is_workload(self) -> bool {
        matches!(self, Self::Workload | Self::StatefulSet | Self::DaemonSet | Self::Job | Self::Database | Self::Queue | Self::Group)
    }
}
