//! Whether an object is healthy now, from its own state and in whatever form it was pasted.

use porthole_base::kind::Kind;
use porthole_base::span::Span;
use porthole_base::time::Stamp;

use crate::cluster::{Cluster, Other};
use crate::object_ref::ObjectRef;
use crate::pod::Pod;
use crate::status::State;
use crate::workload::Outcome;

/// What the text shows of an object's state.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Health {
    Healthy,
    Harmed,
    /// A complete list does not contain it, or it is a pod that was replaced.
    Gone,
    Unknown,
}

impl From<Option<bool>> for Health {
    fn from(healthy: Option<bool>) -> Self {
        healthy.map_or(Self::Unknown, |it| if it { Self::Healthy } else { Self::Harmed })
    }
}

impl Cluster {
    /// The health of any object.
    pub fn health(&self, id: &ObjectRef) -> Health {
        let shown = match id.kind {
            Kind::Cluster => return Health::Unknown,
            // A host name in a journal can differ from its node's name.
            Kind::Node => return self.nodes.get(&id.name).and_then(|node| node.is_ready()).into(),
            Kind::Pod => match self.pods.get(id) {
                Some(pod) if self.is_replaced(pod) => return Health::Gone,
                pod => pod.filter(|pod| !is_only_in_events(pod)).map(pod_is_healthy),
            },
            _ => self.others.get(id).map(|other| self.other_is_healthy(other)),
        };
        match shown {
            Some(healthy) => healthy.into(),
            None if !id.is_stand_in() && self.scope.covering(&id.kind, id.namespace.as_deref()).is_some() => Health::Gone,
            None => Health::Unknown,
        }
    }

    /// The lines that name an object, in each output that shows it.
    pub fn sightings(&self, id: &ObjectRef) -> &[Span] {
        let lines = match id.kind {
            Kind::Pod => self.pods.get(id).map(|pod| &pod.sightings),
            Kind::Node => self.nodes.get(&id.name).map(|node| &node.sightings),
            _ => self.others.get(id).map(|other| &other.sightings),
        };
        lines.map_or(&[], Vec::as_slice)
    }

    /// Whether the text shows the state of any pod or node.
    pub fn shows_state(&self) -> bool {
        self.nodes.values().any(|node| node.is_ready().is_some()) || self.pods.values().any(|pod| pod_is_healthy(pod).is_some())
    }

    fn other_is_healthy(&self, it: &Other) -> Option<bool> {
        if it.id.kind == Kind::Service && self.no_endpoints(it).is_some() { Some(false) } else { is_healthy_by_itself(it) }
    }
}

/// Whether its own fields show an object as healthy.
pub(super) fn is_healthy_by_itself(it: &Other) -> Option<bool> {
    let has_address = |path: &str| it.at(path).map(|cell| !matches!(cell.value.as_str(), "" | "<pending>" | "<none>"));
    match it.id.kind {
        Kind::Deployment | Kind::StatefulSet | Kind::DaemonSet | Kind::ReplicaSet | Kind::ReplicationController => {
            it.replicas().map(|replicas| replicas.ready >= replicas.wanted)
        }
        Kind::Job => it.outcome().map(|outcome| outcome == Outcome::Complete),
        Kind::PersistentVolumeClaim => it.at("status.phase").map(|phase| phase.value == "Bound"),
        Kind::EndpointSlice if it.hides_readiness() => None,
        Kind::Endpoints | Kind::EndpointSlice => Some(it.no_address().is_none()),
        Kind::Service if it.load_balancer_sign().is_some() => {
            // Only a table says `<pending>`. The other forms leave the address out.
            let is_live = it.at("summary.endpoints").is_some() || Stamp::parse(it.text_at("metadata.creationTimestamp")).is_some();
            has_address("status.loadBalancer.ingress").or(is_live.then_some(false))
        }
        Kind::Service => has_address("summary.endpoints"),
        Kind::Ingress => has_address("status.loadBalancer.ingress"),
        Kind::HorizontalPodAutoscaler => {
            let by_column = it.column("summary.metrics").map(|cell| !cell.value.contains("<unknown>"));
            by_column.or_else(|| truth(it.condition("ScalingActive")?.status))
        }
        Kind::Other(_) => match it.status().state {
            State::Good => Some(true),
            State::Bad => Some(false),
            State::Idle | State::Progressing | State::Unknown => None,
        },
        _ => {
            let by_column = it.at("summary.ready").or_else(|| it.at("summary.available")).and_then(|cell| truth(&cell.value));
            by_column.or_else(|| ["Ready", "Available"].iter().find_map(|name| truth(it.condition(name)?.status)))
        }
    }
}

/// `None` if only events show the pod's state, since those cannot contradict themselves.
fn pod_is_healthy(pod: &Pod) -> Option<bool> {
    let is_shown = !pod.has_status_from_event() || pod.is_ready() == Some(false);
    pod.reported_as_well().filter(|_| is_shown).map(|well| well && (pod.has_finished() || pod.unmet_readiness_gate().is_none()))
}

fn is_only_in_events(pod: &Pod) -> bool {
    pod.has_status_from_event() && pod.containers.is_empty() && pod.ready.is_none()
}

fn truth(text: &str) -> Option<bool> {
    text.to_ascii_lowercase().parse().ok()
}
