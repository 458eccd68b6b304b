//! API versions that are no longer served.
//! Source: kubernetes.io, "Deprecated API Migration Guide"; the release notes of Gateway API 0.8 and 1.2 and of cert-manager 1.6;
//! kubernetes-sigs/gateway-api, `config/crd/standard`.

/// The removal of an API version for some kinds.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Removal {
    /// The first release without it: `Kubernetes 1.22`.
    pub release: &'static str,
    /// Empty if the kind itself was removed.
    pub replacement: &'static str,
    /// The fields that differ in the replacement; empty if none do.
    pub changed_fields: &'static str,
    /// Whether the experimental channel of the same release still serves it.
    pub is_still_experimental: bool,
}

/// API versions | kinds | release | replacement | changed fields | `experimental` if that channel still serves it.
const REMOVALS: &str = "\
extensions/v1beta1 apps/v1beta1 apps/v1beta2|Deployment DaemonSet ReplicaSet StatefulSet|Kubernetes 1.16|apps/v1|spec.selector
extensions/v1beta1|NetworkPolicy|Kubernetes 1.16|networking.k8s.io/v1|
extensions/v1beta1|PodSecurityPolicy|Kubernetes 1.16||
extensions/v1beta1 networking.k8s.io/v1beta1|Ingress|Kubernetes 1.22|networking.k8s.io/v1|backend.service, pathType, defaultBackend
networking.k8s.io/v1beta1|IngressClass|Kubernetes 1.22|networking.k8s.io/v1|
admissionregistration.k8s.io/v1beta1|MutatingWebhookConfiguration ValidatingWebhookConfiguration|Kubernetes 1.22|\
admissionregistration.k8s.io/v1|sideEffects, admissionReviewVersions
apiextensions.k8s.io/v1beta1|CustomResourceDefinition|Kubernetes 1.22|apiextensions.k8s.io/v1|spec.versions, spec.scope
apiregistration.k8s.io/v1beta1|APIService|Kubernetes 1.22|apiregistration.k8s.io/v1|
certificates.k8s.io/v1beta1|CertificateSigningRequest|Kubernetes 1.22|certificates.k8s.io/v1|spec.signerName, spec.usages
coordination.k8s.io/v1beta1|Lease|Kubernetes 1.22|coordination.k8s.io/v1|
rbac.authorization.k8s.io/v1beta1|Role RoleBinding ClusterRole ClusterRoleBinding|Kubernetes 1.22|rbac.authorization.k8s.io/v1|
scheduling.k8s.io/v1beta1|PriorityClass|Kubernetes 1.22|scheduling.k8s.io/v1|
storage.k8s.io/v1beta1|CSIDriver CSINode StorageClass VolumeAttachment|Kubernetes 1.22|storage.k8s.io/v1|
batch/v1beta1|CronJob|Kubernetes 1.25|batch/v1|
discovery.k8s.io/v1beta1|EndpointSlice|Kubernetes 1.25|discovery.k8s.io/v1|topology
autoscaling/v2beta1|HorizontalPodAutoscaler|Kubernetes 1.25|autoscaling/v2|target.type, target.averageUtilization
policy/v1beta1|PodDisruptionBudget|Kubernetes 1.25|policy/v1|spec.selector
policy/v1beta1|PodSecurityPolicy|Kubernetes 1.25||
node.k8s.io/v1beta1|RuntimeClass|Kubernetes 1.25|node.k8s.io/v1|
autoscaling/v2beta2|HorizontalPodAutoscaler|Kubernetes 1.26|autoscaling/v2|
flowcontrol.apiserver.k8s.io/v1beta1|FlowSchema PriorityLevelConfiguration|Kubernetes 1.26|flowcontrol.apiserver.k8s.io/v1|\
nominalConcurrencyShares
storage.k8s.io/v1beta1|CSIStorageCapacity|Kubernetes 1.27|storage.k8s.io/v1|
flowcontrol.apiserver.k8s.io/v1beta2|FlowSchema PriorityLevelConfiguration|Kubernetes 1.29|flowcontrol.apiserver.k8s.io/v1|\
nominalConcurrencyShares
flowcontrol.apiserver.k8s.io/v1beta3|FlowSchema PriorityLevelConfiguration|Kubernetes 1.32|flowcontrol.apiserver.k8s.io/v1|
gateway.networking.k8s.io/v1alpha2|Gateway GatewayClass HTTPRoute|Gateway API 0.8|gateway.networking.k8s.io/v1|
gateway.networking.k8s.io/v1alpha2|GRPCRoute|Gateway API 1.2|gateway.networking.k8s.io/v1|
gateway.networking.k8s.io/v1alpha2|ReferenceGrant|Gateway API 1.2|gateway.networking.k8s.io/v1beta1|
gateway.networking.k8s.io/v1alpha3|BackendTLSPolicy|Gateway API 1.4 (standard channel)|gateway.networking.k8s.io/v1||experimental
gateway.networking.k8s.io/v1alpha2 gateway.networking.k8s.io/v1alpha3|TLSRoute|Gateway API 1.5 (standard channel)|gateway.networking.k8s.io/v1||experimental
gateway.networking.k8s.io/v1alpha2|TCPRoute UDPRoute|Gateway API 1.6 (standard channel)|gateway.networking.k8s.io/v1||experimental
cert-manager.io/v1beta1|Certificate|cert-manager 1.6|cert-manager.io/v1|emailAddresses, uris
cert-manager.io/v1alpha2 cert-manager.io/v1alpha3|Certificate|cert-manager 1.6|cert-manager.io/v1|privateKey, subject, uris
cert-manager.io/v1alpha2 cert-manager.io/v1alpha3 cert-manager.io/v1beta1|Issuer ClusterIssuer|cert-manager 1.6|cert-manager.io/v1|";

/// The removal of a kind from an API version, if there was one.
pub(crate) fn removal(api_version: &str, kind: &str) -> Option<Removal> {
    if !api_version.contains("beta") && !api_version.contains("alpha") {
        return None;
    }
    REMOVALS.lines().find_map(|line| {
        let mut cells = line.split('|');
        let is_listed = cells.next()?.split(' ').any(|it| it == api_version) && cells.next()?.split(' ').any(|it| it == kind);
        let (release, replacement, changed_fields) = (cells.next()?, cells.next()?, cells.next()?);
        let removal = Removal { release, replacement, changed_fields, is_still_experimental: cells.next().is_some() };
        is_listed.then_some(removal)
    })
}
