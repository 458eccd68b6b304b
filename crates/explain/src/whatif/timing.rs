//! Kubernetes timings in seconds, adjusted for this cluster's version and flags.

use porthole_base::time::parse_age;
use porthole_diagnose::facts::releases::minor;
use porthole_model::cluster::Cluster;
use porthole_model::component::Role;
use porthole_model::pod::Pod;
use porthole_model::query::tolerations::{Toleration, UNREACHABLE};

/// How often the node controller checks nodes. Source: `--node-monitor-period`.
const MONITOR_PERIOD: u32 = 5;
/// How often a kubelet renews its Lease: after a quarter of its 40 s duration. Source: kubelet, `nodeLeaseDurationSeconds`.
const LEASE_RENEWAL: u32 = 10;
/// When a standby takes over from a crashed leader. The Lease lasts 15 s, and the standby sees both the last renewal and
/// the expiry up to 4.4 s late: it retries every 2 s, with up to 120% jitter. Source: client-go, `leaderelection.go`.
pub(crate) const TAKEOVER: (u32, u32) = (15, 24);
/// When a leader that cannot renew its Lease exits. Source: `--leader-elect-renew-deadline`, plus retries.
pub(crate) const LEADER_EXITS: (u32, u32) = (10, 17);
/// When a failed API server leaves the `kubernetes` Service: at the first reconcile after its lease expires. Source:
/// `DefaultEndpointReconcilerTTL` 15 s, `DefaultEndpointReconcilerInterval` 10 s.
pub(crate) const SERVER_LEAVES: (u32, u32) = (5, 25);
/// The interval between the evictions of two nodes. Source: `--node-eviction-rate`.
pub(crate) const EVICTION_INTERVAL: u32 = 10;
/// That interval in a large, unhealthy zone. Source: `--secondary-node-eviction-rate`.
pub(crate) const SLOW_EVICTION_INTERVAL: u32 = 100;
/// When an exited container restarts. The kubelet checks every second; the first restart is immediate, and the second waits 10 s. Source:
/// `genericPlegRelistPeriod`, `initialBackOff`.
pub(crate) const RESTARTS: (u32, u32) = (1, 10);
/// The default time that a container has to shut down. Source: Pod, `terminationGracePeriodSeconds`.
pub(crate) const TERMINATION_GRACE: u32 = 30;

/// The timings of a cluster.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Times {
    /// Seconds without a heartbeat before a node becomes Unknown.
    pub grace: u32,
    /// Seconds for which a pod stays on such a node, unless it has its own toleration.
    pub toleration: u32,
    /// The Kubernetes minor version, if known.
    pub minor: Option<u32>,
    /// Whether the grace period is set by a flag.
    pub own_grace: bool,
}

impl Times {
    /// The defaults for the cluster's version, overridden by the flags of pasted components.
    pub(crate) fn new(cluster: &Cluster) -> Self {
        let flag = |role, name: &str| cluster.pods_of(role).find_map(|pod| pod.flag(name)).map(|it| it.value);
        let kubelets = cluster.nodes.values().filter_map(|node| node.version.as_ref());
        let minor = cluster.version.iter().chain(kubelets).find_map(|it| minor(&it.value));
        let grace = flag(Role::ControllerManager, "node-monitor-grace-period").and_then(|it| secs(&it));
        Self {
            // Source: kubernetes#126287, in 1.32.
            grace: grace.unwrap_or(if minor.is_some_and(|it| it < 32) { 40 } else { 50 }),
            toleration: flag(Role::ApiServer, "default-unreachable-toleration-seconds").and_then(|it| secs(&it)).unwrap_or(300),
            minor,
            own_grace: grace.is_some(),
        }
    }

    /// When an unreachable node becomes Unknown. A controller manager that has just taken over counts from its own start.
    pub(crate) fn unknown(&self, after_takeover: bool) -> (u32, u32) {
        if after_takeover {
            return (TAKEOVER.0 + self.grace, TAKEOVER.1 + self.grace + MONITOR_PERIOD);
        }
        // The last heartbeat may be up to one renewal interval old.
        (self.grace.saturating_sub(LEASE_RENEWAL), self.grace + MONITOR_PERIOD)
    }

    /// When a pod with this toleration is deleted. The node is tainted one check after it becomes Unknown.
    pub(crate) fn deleted(&self, toleration: u32, after_takeover: bool) -> (u32, u32) {
        let (from, to) = self.unknown(after_takeover);
        (from + MONITOR_PERIOD + toleration, to + MONITOR_PERIOD + toleration)
    }
}

/// Seconds as flags and tolerations give them: `40s`, `1m`, `300`.
fn secs(text: &str) -> Option<u32> {
    parse_age(text).or_else(|| text.parse().ok()).and_then(|it| u32::try_from(it).ok())
}

/// How long a pod stays on an unreachable node; `None` means indefinitely.
pub fn tolerates(pod: &Pod, usual: u32) -> Option<u32> {
    Toleration::all_of(pod).find(|toleration| toleration.tolerates(UNREACHABLE)).map_or(Some(usual), |toleration| secs(toleration.seconds))
}
