//! The table of references between objects. To add one, add a row here and an input to `tests/rules/reference-broken/`.
//!
//! Sources: the API reference of Kubernetes, the Gateway API, Istio, the Prometheus operator, Traefik, OpenShift and KEDA.

use crate::graph::reference::Relation;
use crate::graph::reference::Relation::{Attaches, Needs, Routes, Scales, Uses};
use crate::spec::{Node, Spec};

/// A reference by name. Paths are those of [`Node::select`], and empty if there is no such field.
#[derive(Clone, Copy)]
pub(super) struct ByName {
    /// The kinds that hold it, separated by `|`, or [`POD`].
    pub from: &'static str,
    /// The path of the map that has the other fields.
    pub holder: &'static str,
    pub name: &'static str,
    pub relation: Relation,
    /// The kind of the target, unless the field `kind_field` gives another.
    pub kind: &'static str,
    pub kind_field: &'static str,
    pub namespace: &'static str,
    pub port: &'static str,
    pub keys: &'static str,
}

/// A reference by labels.
pub(super) struct BySelector {
    pub from: &'static str,
    pub path: &'static str,
    /// `Pod` or `Service`.
    pub kind: &'static str,
}

/// Stands for every object with a pod template. Its paths begin at the pod's `spec`.
pub(super) const POD: &str = "*";
const ROUTES: &str = "HTTPRoute|GRPCRoute|TLSRoute|TCPRoute|UDPRoute";
const WEBHOOKS: &str = "ValidatingWebhookConfiguration|MutatingWebhookConfiguration";

pub(super) const BY_NAME: &[ByName] = &[
    row(POD, "initContainers|containers.*.env.*.valueFrom.configMapKeyRef", "name", Needs, "ConfigMap").keys("key"),
    row(POD, "initContainers|containers.*.env.*.valueFrom.secretKeyRef", "name", Needs, "Secret").keys("key"),
    row(POD, "initContainers|containers.*.envFrom.*.configMapRef", "name", Needs, "ConfigMap"),
    row(POD, "initContainers|containers.*.envFrom.*.secretRef", "name", Needs, "Secret"),
    row(POD, "volumes.*.configMap", "name", Needs, "ConfigMap").keys("items.*.key"),
    row(POD, "volumes.*.secret", "secretName", Needs, "Secret").keys("items.*.key"),
    row(POD, "volumes.*.projected.sources.*.configMap", "name", Needs, "ConfigMap").keys("items.*.key"),
    row(POD, "volumes.*.projected.sources.*.secret", "name", Needs, "Secret").keys("items.*.key"),
    row(POD, "volumes.*.persistentVolumeClaim", "claimName", Needs, "PersistentVolumeClaim"),
    row(POD, "", "serviceAccountName", Needs, "ServiceAccount"),
    row(POD, "imagePullSecrets.*", "name", Uses, "Secret"),
    row("StatefulSet", "spec", "serviceName", Uses, "Service"),
    row("PersistentVolumeClaim", "spec", "volumeName", Uses, "PersistentVolume"),
    row("PersistentVolumeClaim", "spec", "storageClassName", Uses, "StorageClass"),
    row("Ingress", "spec.rules.*.http.paths.*.backend.service", "name", Routes, "Service").port("port.number|name"),
    row("Ingress", "spec.defaultBackend.service", "name", Routes, "Service").port("port.number|name"),
    row("Ingress", "spec.rules.*.http.paths.*.backend", "serviceName", Routes, "Service").port("servicePort"),
    row("Ingress", "spec.backend", "serviceName", Routes, "Service").port("servicePort"),
    row("Ingress", "spec.tls.*", "secretName", Uses, "Secret"),
    row(ROUTES, "spec.rules.*.backendRefs.*", "name", Routes, "Service").kind_in("kind").namespace("namespace").port("port"),
    row(ROUTES, "spec.parentRefs.*", "name", Attaches, "Gateway").kind_in("kind").namespace("namespace"),
    row("Gateway", "spec.listeners.*.tls.certificateRefs.*", "name", Uses, "Secret").kind_in("kind").namespace("namespace"),
    row("IngressRoute|IngressRouteTCP", "spec.routes.*.services.*", "name", Routes, "Service")
        .kind_in("kind")
        .namespace("namespace")
        .port("port"),
    row("Route", "spec.to", "name", Routes, "Service").kind_in("kind"),
    row("VirtualService", "spec.http|tcp|tls.*.route.*.destination", "host", Routes, "Service").port("port.number"),
    row("VirtualService", "spec", "gateways.*", Attaches, "Gateway"),
    row(WEBHOOKS, "webhooks.*.clientConfig.service", "name", Routes, "Service").namespace("namespace").port("port"),
    row("APIService", "spec.service", "name", Routes, "Service").namespace("namespace").port("port"),
    row("HorizontalPodAutoscaler|ScaledObject", "spec.scaleTargetRef", "name", Scales, "Deployment").kind_in("kind"),
    row("VerticalPodAutoscaler", "spec.targetRef", "name", Scales, "Deployment").kind_in("kind"),
    row("RoleBinding|ClusterRoleBinding", "roleRef", "name", Uses, "Role").kind_in("kind"),
    row("RoleBinding|ClusterRoleBinding", "subjects.*", "name", Uses, "ServiceAccount").kind_in("kind").namespace("namespace"),
];

pub(super) const BY_SELECTOR: &[BySelector] = &[
    BySelector { from: "Service", path: "spec.selector", kind: "Pod" },
    BySelector { from: "PodDisruptionBudget", path: "spec.selector", kind: "Pod" },
    BySelector { from: "NetworkPolicy", path: "spec.podSelector", kind: "Pod" },
    BySelector { from: "PodMonitor", path: "spec.selector", kind: "Pod" },
    BySelector { from: "ServiceMonitor", path: "spec.selector", kind: "Service" },
];

const fn row(from: &'static str, holder: &'static str, name: &'static str, relation: Relation, kind: &'static str) -> ByName {
    ByName { from, holder, name, relation, kind, kind_field: "", namespace: "", port: "", keys: "" }
}

impl ByName {
    const fn kind_in(self, kind_field: &'static str) -> Self {
        Self { kind_field, ..self }
    }

    const fn namespace(self, namespace: &'static str) -> Self {
        Self { namespace, ..self }
    }

    const fn port(self, port: &'static str) -> Self {
        Self { port, ..self }
    }

    const fn keys(self, keys: &'static str) -> Self {
        Self { keys, ..self }
    }

    /// The maps of an object that hold this reference.
    pub(super) fn holders<'a>(&self, spec: &'a Spec) -> Vec<&'a Node> {
        let root = if self.from == POD { spec.pod_spec() } else { Some(&spec.root) };
        root.map_or_default(|it| it.select(self.holder))
    }
}
