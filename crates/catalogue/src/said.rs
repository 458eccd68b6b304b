//! Facts that rules check a message for, each defined by entries of the catalogue.

use crate::{Circumstances, finder};

/// A fact that a message may state, in any of the catalogue's patterns for it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Said {
    /// The runtime is slow to list containers, but not down.
    SlowRuntime,
    /// The kubelet lacks data because it has only just started.
    KubeletStarting,
    DiskFull,
    BudgetForbidsEviction,
    /// The `StorageClass` of a claim does not exist.
    ClassMissing,
    /// A claim has no class, and no volume fits it.
    NoClass,
    /// A volume is still attached to another node.
    AttachedElsewhere,
    /// The node lacks the CSI driver of a volume.
    DriverMissing,
    /// The kubelet timed out waiting for the volumes of a pod, or for their driver.
    MountTimedOut,
    /// The ConfigMap, Secret or key of an environment variable does not exist.
    EnvSourceMissing,
    BgpDown,
    /// An autoscaler has no resource request to compute a utilization from.
    RequestMissing,
    /// The connection of a probe was refused or timed out.
    ProbeUnanswered,
}

impl Said {
    /// Whether a message states this fact, whatever else it says.
    pub fn is_in(self, message: &str) -> bool {
        Self::first_in(&[self], message).is_some()
    }

    /// The first of several facts that a message states, with one search for all.
    pub fn first_in(facts: &[Self], message: &str) -> Option<Self> {
        let (matches, _) = finder().find_all(message, Circumstances::default());
        facts.iter().copied().find(|fact| {
            // The `unless` words of a full disk only leave the explanation to a more specific entry.
            matches.iter().any(|it| fact.entries().contains(&it.meaning.entry.id) && (!it.is_excluded || *fact == Self::DiskFull))
        })
    }

    fn entries(self) -> &'static [&'static str] {
        match self {
            Self::SlowRuntime => &["node-pleg"],
            Self::KubeletStarting => &["kubelet-starting"],
            Self::DiskFull => &["disk-full", "kernel-disk-full-node"],
            Self::BudgetForbidsEviction => &["drain-disruption-budget", "pdb-needs-its-pods"],
            Self::ClassMissing => &["claim-class-missing"],
            Self::NoClass => &["claim-no-class"],
            Self::AttachedElsewhere => &["attach-still-in-use", "attach-held-by-old-node"],
            Self::DriverMissing => &["mount-driver-not-registered"],
            Self::MountTimedOut => &["mount-timed-out", "mount-storage-silent"],
            Self::EnvSourceMissing => {
                &["env-configmap-missing", "env-secret-missing", "env-configmap-key-missing", "env-secret-key-missing"]
            }
            Self::BgpDown => &["calico-no-bgp"],
            Self::RequestMissing => &["hpa-request-missing"],
            Self::ProbeUnanswered => &["probe-refused", "probe-timeout"],
        }
    }
}

#[cfg(test)]
mod tests {
    use super::Said;
    use crate::entries as catalogue;

    #[test]
    fn each_fact_has_its_entries_and_is_found() {
        for (fact, message) in [
            (Said::SlowRuntime, "PLEG is not healthy: pleg was last seen active 4m2s ago; threshold is 3m0s"),
            (Said::KubeletStarting, "invalid capacity 0 on image filesystem"),
            (Said::DiskFull, "open /var/lib/etcd/member/wal/0.tmp: disk quota exceeded"),
            (Said::BudgetForbidsEviction, "Cannot evict pod as it would violate the pod's disruption budget."),
            (Said::ClassMissing, "storageclass.storage.k8s.io \"wool\" not found"),
            (Said::NoClass, "no persistent volumes available for this claim and no storage class is set"),
            (Said::AttachedElsewhere, "Multi-Attach error for volume \"pv-1\" Volume is already used by pod(s) loom-0"),
            (Said::DriverMissing, "driver name csi.example.org not found in the list of registered CSI drivers"),
            (Said::MountTimedOut, "Unable to attach or mount volumes: unmounted volumes=[data]"),
            (Said::BgpDown, "Readiness probe failed: calico/node is not ready: BIRD is not ready: BGP not established with 10.0.0.2"),
            (Said::RequestMissing, "failed to get cpu utilization: missing request for cpu"),
            (Said::ProbeUnanswered, "Liveness probe failed: dial tcp 10.244.0.5:80: connect: connection refused"),
        ] {
            assert!(fact.is_in(message), "{message}");
            for id in fact.entries() {
                assert!(catalogue::entries().iter().any(|it| it.id == *id), "{id}");
            }
        }
    }

    #[test]
    fn a_runtime_that_is_down_is_not_slow() {
        assert!(!Said::SlowRuntime.is_in("[container runtime is down, PLEG is not healthy: pleg was last seen active 4m2s ago]"));
    }
}
