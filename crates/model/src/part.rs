//! The parts of a cluster that pictures draw, the panel explains and links select.

use porthole_base::time::Stamp;
use serde::{Deserialize, Serialize};

use crate::object_ref::ObjectRef;

/// A selectable part. In a link it is written as `node/worker-1`, `pod/kube-system/etcd-a`, `ghost/etcd/cp-3`, `quorum`.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub enum PartId {
    /// The user with kubectl.
    Kubectl,
    /// The address from `kubectl cluster-info`.
    Endpoint,
    /// The etcd members with their quorum.
    Quorum,
    Node(String),
    /// A row inside another part ("control plane", "on every node", "cluster services").
    Section {
        /// The node around it, or empty. A `+` at the end means the rest of the row, which is not drawn.
        of: String,
        /// Which row.
        section: Section,
    },
    /// One pod.
    Pod(ObjectRef),
    /// A component without a pod in the text: the kubelet, a missing component, or one that is not shown.
    Component {
        /// The product's id (`kubelet`, `etcd`, `calico`).
        product: String,
        /// The node, or empty for the cluster.
        node: String,
    },
    /// All pods of one product, drawn as one card (`coredns ×2`).
    Product(String),
    /// Something that was not pasted.
    NotShown,
    /// Objects with a common property, drawn as one area.
    Group {
        /// The property: `namespace`, `zone`, `role`.
        by: String,
        /// Its value.
        name: String,
    },
    /// What happened to an object between two times.
    Moment {
        of: ObjectRef,
        /// The earlier time.
        from: Stamp,
        /// The later time.
        to: Stamp,
        /// Whether it lasted all that time. Otherwise it is one event, or several close together.
        lasting: bool,
    },
}

/// The group of the parts that stand for arrows.
const ARROW: &str = "arrow";

impl PartId {
    /// The same part, if its objects have other names.
    pub fn renamed(&self, rename: &mut dyn FnMut(&str) -> String) -> Self {
        let mut part = self.clone();
        match &mut part {
            Self::Node(name) | Self::Section { of: name, .. } | Self::Component { node: name, .. } | Self::Group { name, .. } => {
                *name = rename(name);
            }
            Self::Pod(id) | Self::Moment { of: id, .. } => *id = id.renamed(rename),
            Self::Kubectl | Self::Endpoint | Self::Quorum | Self::Product(_) | Self::NotShown => {}
        }
        part
    }

    /// `node` is empty for a product that is not drawn on a node.
    pub fn component(product: &str, node: &str) -> Self {
        Self::Component { product: product.to_owned(), node: node.to_owned() }
    }

    /// The references from one object to another, which the map draws as an arrow.
    pub fn arrow(from: &ObjectRef, to: &ObjectRef) -> Self {
        let word = |id: &ObjectRef| format!("{}:{}", id.kind.name(), ObjectRef::path(id.namespace.as_deref(), &id.name));
        Self::Group { by: ARROW.to_owned(), name: format!("{}>{}", word(from), word(to)) }
    }

    pub fn is_arrow(&self) -> bool {
        matches!(self, Self::Group { by, .. } if by == ARROW)
    }

    /// The lines from a Service to its pods. In a list of parts, it says that the pods of the list are behind this Service.
    pub fn backends(service: &ObjectRef) -> Self {
        Self::Group { by: "backends".to_owned(), name: service.name.clone() }
    }

    /// In a list of parts, it requests the picture of a few nodes with some of their pods.
    pub fn pods_on_nodes() -> Self {
        Self::Group { by: "pods-on-nodes".to_owned(), name: String::new() }
    }
}

/// A titled area.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub enum Section {
    /// Control-plane components of a node.
    ControlPlane,
    /// Pods that every node has.
    EveryNode,
    /// Other pods of a node.
    Workloads,
    /// Pods whose node is unknown.
    ClusterServices,
}
