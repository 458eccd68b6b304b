//! The role of a pod in its cluster, and how certain that is.

use porthole_base::i18n::Phrase;
use serde::{Deserialize, Serialize};

/// What a component does.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub enum Role {
    ApiServer,
    Etcd,
    ControllerManager,
    Scheduler,
    CloudControllerManager,
    /// kube-proxy or its replacement.
    KubeProxy,
    /// The pod network's agent on every node.
    Cni,
    /// Installers and controllers of the pod network.
    CniController,
    /// Cluster DNS.
    Dns,
    /// Metrics API.
    Metrics,
    /// Volumes.
    Storage,
    /// Ingress and gateway controllers.
    Ingress,
    /// Load balancers and virtual addresses.
    LoadBalancer,
    /// Service mesh.
    Mesh,
    Monitoring,
    Logging,
    /// `GitOps` and CI.
    Delivery,
    /// Policy, certificates and secrets.
    Security,
    /// Autoscaling and node upkeep.
    Autoscaling,
    /// Dashboards and management planes.
    Management,
    /// Anything else that was recognised.
    AddOn,
}

impl Role {
    /// Whether it belongs to the control plane.
    pub fn is_control_plane(self) -> bool {
        self.is_core() || self == Self::CloudControllerManager
    }

    /// Whether it is one of the four components that every cluster needs. Each has rules of its own.
    pub fn is_core(self) -> bool {
        matches!(self, Self::ApiServer | Self::Etcd | Self::ControllerManager | Self::Scheduler)
    }

    /// Whether it must run before the pod network does, and so uses the network of its node.
    pub fn uses_host_network(self) -> bool {
        self.is_core() || matches!(self, Self::Cni | Self::KubeProxy)
    }
}

/// How a product is deployed.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Placement {
    /// A static pod on control-plane nodes, named `<component>-<node>`.
    Static,
    /// A DaemonSet: one pod on every node it covers.
    PerNode,
    /// A few replicas on any nodes.
    Replicas,
}

/// How certain something is.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Certainty {
    /// Derived from something else.
    Inferred,
    /// The evidence fits.
    Likely,
    /// Stated by a line.
    Certain,
}

/// A pod recognised as part of a known product.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Recognised {
    /// The product's id in the catalogue, such as `kube-apiserver` or `coredns`.
    pub product: String,
    pub role: Role,
    /// How it is deployed.
    pub placement: Placement,
    /// How certain this is.
    pub certainty: Certainty,
    /// The evidence.
    pub sign: Phrase,
}
