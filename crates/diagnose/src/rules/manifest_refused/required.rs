//! Fields that are required and have no default.

use porthole_model::spec::Spec;

use super::fault::{Fault, lacks};
use super::scope::CONTROLLERS;
use super::scope::Scope::{self, Claim, Container, Of, PodSpec, Probe};

const BINDINGS: Scope = Of("RoleBinding ClusterRoleBinding");

/// Where a map is, what sentences call it, and the keys that it needs, separated by spaces.
const FIELDS: &[(Scope, &str, &str, &str)] = &[
    (Of(CONTROLLERS), "spec", "spec", "selector template"),
    (Of("CronJob"), "spec", "spec", "schedule"),
    (PodSpec, "", "spec", "containers"),
    (PodSpec, "volumes.*", "volume", "name"),
    (PodSpec, "volumes.*.persistentVolumeClaim", "persistentVolumeClaim", "claimName"),
    (PodSpec, "topologySpreadConstraints.*", "topologySpreadConstraints", "maxSkew topologyKey whenUnsatisfiable"),
    (PodSpec, "affinity.podAffinity|podAntiAffinity.requiredDuringSchedulingIgnoredDuringExecution.*", "affinity", "topologyKey"),
    (PodSpec, "affinity.podAffinity|podAntiAffinity.*.*.podAffinityTerm", "podAffinityTerm", "topologyKey"),
    (Container, "", "container", "name image"),
    (Container, "ports.*", "port", "containerPort"),
    (Container, "env.*", "env", "name"),
    (Container, "env.*.valueFrom.configMapKeyRef", "configMapKeyRef", "key"),
    (Container, "env.*.valueFrom.secretKeyRef", "secretKeyRef", "key"),
    (Container, "volumeMounts.*", "volumeMount", "name mountPath"),
    (Probe, "httpGet", "httpGet", "port"),
    (Probe, "tcpSocket", "tcpSocket", "port"),
    (Of("Service"), "spec.ports.*", "port", "port"),
    (Of("Ingress"), "spec.rules.*.http.paths.*", "path", "pathType backend"),
    (Of("Ingress"), "spec.rules.*.http.paths.*.backend.service", "backend", "name port"),
    (Of("Ingress"), "spec.defaultBackend.service", "defaultBackend", "name port"),
    (Of("HorizontalPodAutoscaler"), "spec", "spec", "scaleTargetRef maxReplicas"),
    (Claim, "", "spec", "accessModes resources"),
    (Claim, "resources", "resources", "requests"),
    (Claim, "resources.requests", "resources.requests", "storage"),
    (Of("PersistentVolume"), "spec", "spec", "accessModes capacity"),
    (Of("Role ClusterRole"), "rules.*", "rule", "verbs"),
    (Of("Role"), "rules.*", "rule", "apiGroups resources"),
    (BINDINGS, "", "binding", "roleRef"),
    (BINDINGS, "roleRef", "roleRef", "kind name"),
    (BINDINGS, "subjects.*", "subject", "kind name"),
];

pub(super) fn faults(spec: &Spec) -> Vec<Fault> {
    let mut faults = Vec::new();
    for &(scope, path, owner, keys) in FIELDS {
        let maps = scope.select(spec, path);
        for key in keys.split(' ') {
            faults.extend(maps.iter().filter(|it| lacks(it, key)).map(|it| Fault::missing(it, owner, key)));
        }
    }
    faults
}
