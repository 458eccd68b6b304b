//! What works right after some failures, or without any in the cluster as it was pasted.

use porthole_model::component::Role;
use porthole_model::object_ref::ObjectRef;
use porthole_model::pod::Pod;
use porthole_model::topology::Presence;

use crate::whatif::failure::{Failure, What};
use crate::whatif::known::Known;
use crate::whatif::situation::Situation;

pub struct Survivors<'a>(Situation<'a>);

impl<'a> Survivors<'a> {
    pub fn new(known: &'a Known<'a>, failures: &'a [Failure]) -> Self {
        Self(Situation::new(known, failures))
    }

    /// `of` is empty for a failure that names nothing.
    pub fn fails(&self, what: What, of: &str) -> bool {
        self.0.failures.iter().any(|failure| failure.what == what && (failure.of == of || of.is_empty()))
    }

    fn is_lost(&self, node: &str) -> bool {
        self.0.off.contains(node) || self.0.cut.contains(node)
    }

    /// Whether kubectl gets a connection, even to an API server that has lost etcd.
    pub fn reaches_api(&self) -> bool {
        let (before, _) = &self.0.control.servers;
        !self.0.control.no_address
            && (before.is_empty() || before.iter().any(|node| !self.is_lost(node) && !self.fails(What::ApiServer, node)))
    }

    pub fn accepts_writes(&self) -> bool {
        self.0.control.writes()
    }

    pub fn control_plane_node(&self) -> Option<&'a str> {
        let (before, after) = &self.0.control.servers;
        after.first().or(before.first()).copied()
    }

    pub fn works(&self, pod: &Pod) -> bool {
        let is_stopped =
            self.fails(What::Pod, &ObjectRef::path(pod.id.namespace.as_deref(), &pod.id.name)) || self.fails(What::Pod, &pod.id.name);
        pod.is_ready() != Some(false) && !is_stopped && pod.node.as_ref().is_none_or(|node| !self.is_lost(&node.value))
    }

    /// The working pods of a component; `None` if the text does not show it.
    pub fn instances(&self, role: Role) -> Option<usize> {
        let cluster = self.0.known.cluster;
        let pods = || cluster.pods_of(role).filter(|pod| !pod.is_done());
        let is_missed = cluster.topology.control_plane.iter().any(|node| matches!(node.presence(role), Some(Presence::Absent { .. })));
        (is_missed || pods().next().is_some()).then(|| pods().filter(|pod| self.works(pod)).count())
    }

    /// False only if the text shows the component, and none of its pods works.
    pub fn has_any(&self, role: Role) -> bool {
        let mut pods = self.0.known.cluster.pods_of(role).filter(|pod| !pod.is_done()).peekable();
        pods.peek().is_none() || pods.any(|pod| self.works(pod))
    }

    /// The nodes that accept a pod without tolerations or requests.
    pub fn open_nodes(&self) -> Vec<&'a str> {
        let ready = self.0.known.spots.iter().filter(|spot| spot.node.is_none_or(|node| node.is_ready() != Some(false)));
        let untainted =
            ready.filter(|spot| spot.node.iter().flat_map(|node| node.taints.iter().flatten()).all(|taint| taint.value.contains("Prefer")));
        let is_open = |name: &&str| !self.is_lost(name) && !self.0.drained.contains(name) && !self.0.known.closed.contains(name);
        untainted.map(|spot| spot.name).filter(is_open).collect()
    }
}
