//! The identity of an object.

use std::fmt;

use porthole_base::kind::Kind;
use serde::{Deserialize, Serialize};

use crate::identity::WorkloadId;

/// The placeholder for a pod whose name was not copied, as in the usage of kubectl (`kubectl logs POD`). Real names have no capitals.
pub const POD: &str = "POD";
/// The placeholder for the name of a node that no output shows. Users must complete commands that contain it.
pub const NODE: &str = "NODE";
/// The same for a container.
pub const CONTAINER_NAME: &str = "CONTAINER";
/// The same for every other object.
pub const NAME: &str = "NAME";

/// Kind, namespace and name: what identifies an object in one cluster.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct ObjectRef {
    pub kind: Kind,
    /// The namespace; `None` for cluster-scoped objects, or if unknown.
    pub namespace: Option<String>,
    pub name: String,
}

/// Whether a word of a command stands for a value that the user must fill in: `POD` or `<pod>`.
pub fn is_placeholder(word: &str) -> bool {
    word.starts_with('<') || (word.len() > 2 && word.chars().all(|letter| letter.is_ascii_uppercase() || letter == '_'))
}

impl ObjectRef {
    #[doc(hidden)]
    pub fn renamed(&self, rename: &mut dyn FnMut(&str) -> String) -> Self {
        Self { kind: self.kind.clone(), name: rename(&self.name), namespace: self.namespace.as_deref().map(rename) }
    }

    /// The name with its namespace, if known: `shop/cart`.
    pub fn path(namespace: Option<&str>, name: &str) -> String {
        namespace.map_or_else(|| name.to_owned(), |namespace| format!("{namespace}/{name}"))
    }

    /// Whether the name is a placeholder.
    pub fn is_stand_in(&self) -> bool {
        self.name == POD || self.name == NAME
    }

    /// What the pods of one workload have in common: the namespace, and the name without its generated end.
    pub fn workload(&self) -> (Option<&str>, &str) {
        (self.namespace.as_deref(), WorkloadId::of(self).name())
    }

    /// Its namespace, or its name if it is one.
    #[doc(hidden)]
    pub fn home(&self) -> Option<&str> {
        if self.kind == Kind::Namespace { Some(&self.name) } else { self.namespace.as_deref() }
    }

    /// Whether the namespaces of two objects are equal, or one is unknown.
    #[doc(hidden)]
    pub fn may_share_namespace(&self, other: &Self) -> bool {
        self.namespace.is_none() || other.namespace.is_none() || self.namespace == other.namespace
    }

    /// A namespaced object.
    pub fn namespaced(kind: Kind, namespace: impl Into<String>, name: impl Into<String>) -> Self {
        Self { kind, namespace: Some(namespace.into()), name: name.into() }
    }

    /// A cluster-scoped object.
    pub fn cluster_scoped(kind: Kind, name: impl Into<String>) -> Self {
        Self { kind, namespace: None, name: name.into() }
    }

    /// The reference for the whole cluster, or for access to it.
    pub fn cluster() -> Self {
        Self::cluster_scoped(Kind::Cluster, "cluster")
    }

    pub fn node(name: impl Into<String>) -> Self {
        Self::cluster_scoped(Kind::Node, name)
    }

    /// A pod, or the workload named instead of one, `deploy/web`; the namespace is `None` if unknown.
    pub fn pod(namespace: Option<&str>, name: impl Into<String>) -> Self {
        let name = name.into();
        let workload = name.split_once('/').map(|(kind, name)| (Kind::parse(kind), name));
        let (kind, name) = match workload {
            Some((kind, own)) if !matches!(kind, Kind::Other(_)) => (kind, own.to_owned()),
            _ => (Kind::Pod, name),
        };
        Self { kind, namespace: namespace.map(str::to_owned), name }
    }
}

impl fmt::Display for ObjectRef {
    /// `pods/kube-system/etcd-a`, `nodes/worker-1`.
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match &self.namespace {
            Some(namespace) => write!(f, "{}/{namespace}/{}", self.kind.plural(), self.name),
            None => write!(f, "{}/{}", self.kind.plural(), self.name),
        }
    }
}
