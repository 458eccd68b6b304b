//! The parts of an object from which the paths in the tables start.

use porthole_model::spec::{Node, Spec};

pub(super) const GATEWAY_API: &str = "gateway.networking.k8s.io";
/// The kinds that need a label selector for their own pods.
pub(super) const CONTROLLERS: &str = "Deployment StatefulSet DaemonSet ReplicaSet";
/// Custom resources with a pod template have rules of their own.
const WITH_PODS: &str = "Pod Deployment StatefulSet DaemonSet ReplicaSet ReplicationController Job CronJob";
/// The other kinds whose metadata is checked.
const WITHOUT_PODS: &str = "Service Ingress NetworkPolicy ConfigMap Secret ServiceAccount Namespace PersistentVolume PersistentVolumeClaim \
    HorizontalPodAutoscaler PodDisruptionBudget ResourceQuota LimitRange StorageClass Role RoleBinding ClusterRole ClusterRoleBinding";

/// A part of an object.
#[derive(Clone, Copy)]
pub(super) enum Scope {
    /// The whole object, if it has one of these kinds, separated by spaces.
    Of(&'static str),
    /// The metadata of the object and of its pod template.
    Metadata,
    PodSpec,
    Container,
    Probe,
    /// The `spec` of a claim or of a claim template.
    Claim,
    /// A selector with `matchLabels` and `matchExpressions`.
    LabelSelector,
    /// A term of a node affinity.
    NodeTerm,
    /// A source or destination in a `NetworkPolicy`.
    Peer,
}

impl Scope {
    /// The values at a path, as [`Node::select`] takes it, in all such parts of an object.
    pub(super) fn select<'a>(self, spec: &'a Spec, path: &str) -> Vec<&'a Node> {
        self.parts(spec).into_iter().flat_map(|it| it.select(path)).collect()
    }

    fn parts(self, spec: &Spec) -> Vec<&Node> {
        let template = || spec.pod_template().filter(|_| is_among(spec, WITH_PODS));
        match self {
            Self::Of(kinds) => is_among(spec, kinds).then_some(&spec.root).into_iter().collect(),
            Self::Metadata => {
                let own = (is_among(spec, WITH_PODS) || is_among(spec, WITHOUT_PODS)).then_some(&spec.root);
                own.into_iter().chain(template()).filter_map(|it| it.get("metadata")).collect()
            }
            Self::PodSpec => template().and_then(|it| it.get("spec")).into_iter().collect(),
            Self::Container => Self::PodSpec.select(spec, "initContainers|containers.*"),
            Self::Probe => Self::Container.select(spec, "livenessProbe|readinessProbe|startupProbe"),
            Self::Claim => [
                Self::Of("PersistentVolumeClaim").select(spec, "spec"),
                Self::Of("StatefulSet").select(spec, "spec.volumeClaimTemplates.*.spec"),
            ]
            .concat(),
            Self::LabelSelector => [
                Self::Of(CONTROLLERS).select(spec, "spec.selector"),
                Self::Of("PodDisruptionBudget NetworkPolicy PersistentVolumeClaim").select(spec, "spec.selector|podSelector"),
                Self::Peer.select(spec, "podSelector|namespaceSelector"),
                Self::PodSpec.select(spec, "topologySpreadConstraints.*.labelSelector"),
                Self::PodSpec.select(spec, "affinity.podAffinity|podAntiAffinity.*.*.labelSelector"),
                Self::PodSpec.select(spec, "affinity.podAffinity|podAntiAffinity.*.*.podAffinityTerm.labelSelector"),
            ]
            .concat(),
            Self::NodeTerm => [
                Self::PodSpec.select(spec, "affinity.nodeAffinity.*.nodeSelectorTerms.*"),
                Self::PodSpec.select(spec, "affinity.nodeAffinity.*.*.preference"),
            ]
            .concat(),
            Self::Peer => Self::Of("NetworkPolicy").select(spec, "spec.ingress|egress.*.from|to.*"),
        }
    }
}

/// Whether an object has one of some kinds, separated by spaces.
pub(super) fn is_among(spec: &Spec, kinds: &str) -> bool {
    kinds.split(' ').any(|it| it == spec.kind())
}
