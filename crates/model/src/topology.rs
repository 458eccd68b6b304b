//! The control plane: which component runs on which node, and how etcd runs.

use porthole_base::span::Span;

use crate::component::Role;
use crate::object_ref::ObjectRef;

/// How etcd runs.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub enum EtcdLayout {
    #[default]
    Unknown,
    /// A member on every control-plane node, as a static pod.
    Stacked,
    /// Remote members, given by `--etcd-servers`.
    External,
}

/// Whether a component was seen where it belongs.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Presence {
    /// As this pod.
    Seen(ObjectRef),
    /// Missing: a list that would show it was pasted.
    Absent {
        /// The expected pod.
        expected: ObjectRef,
        /// The list that does not show it.
        list: Span,
    },
    /// Unknown, because no output would show it.
    NotShown,
}

impl Presence {
    /// The pod, if seen.
    pub fn pod(&self) -> Option<&ObjectRef> {
        match self {
            Self::Seen(pod) => Some(pod),
            Self::Absent { .. } | Self::NotShown => None,
        }
    }
}

/// The control-plane components on one node.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ControlPlaneNode {
    /// The name of the node.
    pub node: String,
    pub api_server: Presence,
    pub etcd: Presence,
    pub controller_manager: Presence,
    pub scheduler: Presence,
}

impl ControlPlaneNode {
    pub fn components(&self) -> [&Presence; 4] {
        [&self.api_server, &self.etcd, &self.scheduler, &self.controller_manager]
    }

    /// The component of `role` on this node; `None` for roles without a static pod here.
    pub fn presence(&self, role: Role) -> Option<&Presence> {
        match role {
            Role::ApiServer => Some(&self.api_server),
            Role::Etcd => Some(&self.etcd),
            Role::ControllerManager => Some(&self.controller_manager),
            Role::Scheduler => Some(&self.scheduler),
            _ => None,
        }
    }
}

/// The etcd quorum, counted from pods.
#[derive(Clone, Copy, Debug, PartialEq, Eq, serde::Serialize, serde::Deserialize)]
pub struct Quorum {
    /// How many members there should be.
    pub members: u32,
    /// How many members have a ready pod.
    pub alive: u32,
    /// How many are needed to elect a leader and to write: ⌊members/2⌋ + 1.
    pub needed: u32,
}

impl Quorum {
    /// A majority of `members`, as in Raft. Source: etcd FAQ, "failure tolerance".
    pub fn new(members: u32, alive: u32) -> Self {
        Self { members, alive, needed: members / 2 + 1 }
    }

    /// How many more members may fail before writes stop; 0 if none, or if the quorum is already lost.
    pub fn failure_tolerance(self) -> u32 {
        self.alive.saturating_sub(self.needed)
    }

    /// Whether a majority is alive.
    pub fn has_majority(self) -> bool {
        self.alive >= self.needed
    }
}

/// The control plane of the cluster.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Topology {
    /// Nodes with control-plane components, by name.
    pub control_plane: Vec<ControlPlaneNode>,
    /// How etcd runs.
    pub etcd: EtcdLayout,
    /// The lines that show how etcd runs.
    pub etcd_evidence: Vec<Span>,
    /// The quorum; `None` if members cannot be counted.
    pub quorum: Option<Quorum>,
    /// Whether all nodes are control-plane nodes, which then run the workloads too; `None` if unknown.
    pub converged: Option<bool>,
}
