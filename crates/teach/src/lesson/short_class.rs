//! Chooses the steps of a class of about 45 minutes.

use crate::lesson::Step;

/// The length of the short class.
const CLASS_MINUTES: u32 = 45;

/// The steps that a short class may have, most important first: the method, the components, what is wrong with this cluster, and then
/// further topics for a cluster that leaves time for them.
const BY_PRIORITY: &[&str] = &[
    "pod-and-node",
    "two-halves",
    "four-commands",
    "node-roles",
    "control-plane-taint",
    "node-status",
    "kube-system",
    "pod-list",
    "kube-apiserver",
    "etcd",
    "kube-controller-manager",
    "kube-scheduler",
    "kube-proxy",
    "cni",
    "cluster-info",
    "flags",
    "homework",
    "what-is-broken",
    "why-kubectl-answers",
    "incident",
    "node-version",
    "api-server-ha",
    "kubelet",
    "quorum-spare",
    "follow-command",
    "service",
    "coredns",
    "failure",
    "follow-request",
    "overlooked",
];

/// The ids of the steps that form the short class, in the order of the lesson.
pub fn short_class(steps: &[Step]) -> Vec<&str> {
    let mut chosen = Vec::new();
    let mut minutes = 0;
    for id in BY_PRIORITY {
        let Some(step) = steps.iter().find(|step| step.id == *id) else { continue };
        if minutes + step.notes.minutes <= CLASS_MINUTES {
            minutes += step.notes.minutes;
            chosen.push(*id);
        }
    }
    steps.iter().map(|step| step.id.as_str()).filter(|id| chosen.contains(id)).collect()
}
