//! Whether a pod is ready. Every sentence, count and card gets that from here; READY alone can be long out of date.

use porthole_base::strings::has_random_end;
use porthole_base::time::HOUR_SECS;

use crate::cluster::Cluster;
use crate::component::Role;
use crate::node::Node;
use crate::node_trouble::{Trouble, node_trouble};
use crate::pod::{MIN_RESTARTS, Pod};
use crate::query::workload::replica_set;
use crate::topology::Presence;

impl Cluster {
    /// Whether a pod takes requests now; `None` if the text does not show that.
    pub fn is_serving(&self, pod: &Pod) -> Option<bool> {
        if pod.is_over() || pod.is_completed() || pod.unmet_readiness_gate().is_some() || self.is_cut_off(pod) {
            return Some(false);
        }
        pod.reported_as_well()
    }

    /// Whether the node of a pod no longer reports on it.
    pub fn is_cut_off(&self, pod: &Pod) -> bool {
        // The list itself proves that most of the control plane works, even on nodes that are not ready.
        let has_served_list = |node: &Node| {
            pod.component.as_ref().is_some_and(|component| component.role.is_control_plane())
                && node.is_control_plane()
                && self.silent_among(&self.topology.control_plane).is_empty()
        };
        self.node_running(pod).is_some_and(|node| self.is_lost(node) && !has_served_list(node))
    }

    /// A kubelet that only lacks the pod network still reports on its pods.
    pub fn is_lost(&self, node: &Node) -> bool {
        node_trouble(self, node).is_some_and(|(trouble, _)| !matches!(trouble, Trouble::Network | Trouble::NetworkAgent))
    }

    /// For a static pod, the node is known from the pod's name.
    fn node_running(&self, pod: &Pod) -> Option<&Node> {
        if let Some(node) = &pod.node {
            return self.nodes.get(&node.value);
        }
        let roles = [Role::ApiServer, Role::Etcd, Role::ControllerManager, Role::Scheduler];
        let mut members = self.topology.control_plane.iter();
        let member = members.find(|it| roles.iter().any(|role| it.presence(*role).and_then(Presence::pod) == Some(&pod.id)))?;
        self.nodes.get(&member.node)
    }
}

impl Pod {
    /// Whether it should keep running, but exits with code 0 and is restarted. Those on a node that was shut down are not started again.
    pub fn keeps_completing(&self) -> bool {
        let Some(restarts) = self.restarts.as_ref().filter(|_| self.is_completed() && !self.has_finished()) else { return false };
        // A Job's pod may complete after some retries. Its name has a random end, unlike that of a StatefulSet's or a bare pod.
        let is_meant_to_run = replica_set(self).is_some() || (!has_random_end(&self.id.name) && restarts.value.count >= MIN_RESTARTS);
        is_meant_to_run && restarts.value.last_ago_secs.is_some_and(|ago| ago <= HOUR_SECS)
    }

    /// [`Self::is_well`], but events can only show that a pod runs, and not that it is ready. Nor can its phase, beside a failed probe or a crash.
    pub fn reported_as_well(&self) -> Option<bool> {
        let has_failed = || self.events.iter().any(|event| matches!(event.reason.as_str(), "Unhealthy" | "BackOff"));
        let is_doubted = self.ready.is_none() && !self.has_finished() && has_failed();
        self.is_well().filter(|is_well| !(*is_well && (is_doubted || self.has_status_from_event())))
    }

    pub(crate) fn has_status_from_event(&self) -> bool {
        self.status.as_ref().is_some_and(|status| self.events.iter().any(|event| event.span == status.span))
    }
}
