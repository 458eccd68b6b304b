//! Fields whose value is refused whatever the other fields say.

use porthole_base::strings::truncate;
use porthole_model::graph::closest;
use porthole_model::spec::NOT_BASE64;
use porthole_model::spec::{Content, Node, is_placeholder};

use self::Allowed::{Base64, Between, Keys, NodePort, OneOf, Written};
use super::fault::{Fault, shown};
use super::formats::Format::{self, Cidr, DataKey, DnsLabel, DnsName, Host, LabelKey, LabelValue, PortName, Quantity, Schedule};
use super::scope::Scope::{self, Claim, Container, LabelSelector, Metadata, NodeTerm, Of, Peer, PodSpec, Probe};
use crate::prelude::*;
use crate::texts::rules_manifest_refused_values as texts;

#[derive(Clone, Copy)]
enum Allowed {
    /// The values, separated by spaces.
    OneOf(&'static str),
    Between(i64, i64),
    Written(Format),
    /// The format of the key instead of the value.
    Keys(Format),
    NodePort,
    Base64,
}

const MAX: i64 = 2_147_483_647;
const PORT: Allowed = Between(1, 65_535);
const PROTOCOL: Allowed = OneOf("TCP UDP SCTP");
const ACCESS_MODE: Allowed = OneOf("ReadWriteOnce ReadOnlyMany ReadWriteMany ReadWriteOncePod");
const BINDINGS: Scope = Of("RoleBinding ClusterRoleBinding");
/// The kinds that are named like a DNS subdomain. Roles and their bindings may have almost any name.
const DNS_NAMED: Scope = Of("Pod Deployment DaemonSet ReplicaSet ReplicationController Job Ingress NetworkPolicy ConfigMap Secret \
    ServiceAccount PersistentVolume PersistentVolumeClaim HorizontalPodAutoscaler ResourceQuota LimitRange StorageClass");

/// Where a field is, what sentences call it (empty for its key), and what it allows.
const FIELDS: &[(Scope, &str, &str, Allowed)] = &[
    (DNS_NAMED, "metadata.name", "metadata.name", Written(DnsName(253))),
    (Of("CronJob"), "metadata.name", "metadata.name", Written(DnsName(52))),
    (Of("Service Namespace StatefulSet"), "metadata.name", "metadata.name", Written(DnsLabel)),
    (Metadata, "labels.*", "label", Keys(LabelKey)),
    (Metadata, "labels.*", "label", Written(LabelValue)),
    (LabelSelector, "matchLabels.*", "label", Written(LabelValue)),
    (LabelSelector, "matchExpressions.*.operator", "", OneOf("In NotIn Exists DoesNotExist")),
    (NodeTerm, "matchExpressions.*.operator", "", OneOf("In NotIn Exists DoesNotExist Gt Lt")),
    (Of("Deployment StatefulSet ReplicaSet ReplicationController"), "spec.replicas", "", Between(0, MAX)),
    (Of("Deployment"), "spec.strategy.type", "strategy.type", OneOf("RollingUpdate Recreate")),
    (Of("StatefulSet DaemonSet"), "spec.updateStrategy.type", "updateStrategy.type", OneOf("RollingUpdate OnDelete")),
    (Of("StatefulSet"), "spec.podManagementPolicy", "", OneOf("OrderedReady Parallel")),
    (Of("Deployment StatefulSet DaemonSet ReplicaSet ReplicationController"), "spec.template.spec.restartPolicy", "", OneOf("Always")),
    (Of("Pod"), "spec.restartPolicy", "", OneOf("Always OnFailure Never")),
    (Of("Job"), "spec.template.spec.restartPolicy", "", OneOf("OnFailure Never")),
    (Of("Job"), "spec.completionMode", "", OneOf("NonIndexed Indexed")),
    (Of("CronJob"), "spec.jobTemplate.spec.template.spec.restartPolicy", "", OneOf("OnFailure Never")),
    (Of("CronJob"), "spec.schedule", "", Written(Schedule)),
    (Of("CronJob"), "spec.concurrencyPolicy", "", OneOf("Allow Forbid Replace")),
    (PodSpec, "dnsPolicy", "", OneOf("ClusterFirst ClusterFirstWithHostNet Default None")),
    (PodSpec, "nodeSelector.*", "nodeSelector", Written(LabelValue)),
    (PodSpec, "volumes.*.name", "volumes.name", Written(DnsLabel)),
    (PodSpec, "volumes.*.configMap|secret|projected.defaultMode", "", Between(0, 511)),
    (PodSpec, "volumes.*.emptyDir.sizeLimit", "", Written(Quantity)),
    (
        PodSpec,
        "volumes.*.hostPath.type",
        "hostPath.type",
        OneOf("Directory DirectoryOrCreate File FileOrCreate Socket CharDevice BlockDevice"),
    ),
    // Gt and Lt are behind a feature gate.
    (PodSpec, "tolerations.*.operator", "tolerations.operator", OneOf("Equal Exists Gt Lt")),
    (PodSpec, "tolerations.*.effect", "tolerations.effect", OneOf("NoSchedule PreferNoSchedule NoExecute")),
    (PodSpec, "topologySpreadConstraints.*.whenUnsatisfiable", "", OneOf("DoNotSchedule ScheduleAnyway")),
    (PodSpec, "topologySpreadConstraints.*.maxSkew", "", Between(1, MAX)),
    (PodSpec, "affinity.*.preferredDuringSchedulingIgnoredDuringExecution.*.weight", "", Between(1, 100)),
    (Container, "name", "containers.name", Written(DnsLabel)),
    (Container, "imagePullPolicy", "", OneOf("Always IfNotPresent Never")),
    (Container, "ports.*.name", "ports.name", Written(PortName)),
    (Container, "ports.*.containerPort", "", PORT),
    (Container, "ports.*.hostPort", "", Between(0, 65_535)),
    (Container, "ports.*.protocol", "", PROTOCOL),
    (Container, "resources.requests|limits.*", "", Written(Quantity)),
    (Probe, "httpGet|tcpSocket|grpc.port", "", PORT),
    (Probe, "httpGet|tcpSocket.port", "", Written(PortName)),
    (Probe, "httpGet.scheme", "", OneOf("HTTP HTTPS")),
    (Of("Service"), "spec.type", "", OneOf("ClusterIP NodePort LoadBalancer ExternalName")),
    (Of("Service"), "spec.selector.*", "selector", Written(LabelValue)),
    (Of("Service"), "spec.sessionAffinity", "", OneOf("None ClientIP")),
    (Of("Service"), "spec.externalTrafficPolicy|internalTrafficPolicy", "", OneOf("Cluster Local")),
    (Of("Service"), "spec.ports.*.name", "ports.name", Written(DnsLabel)),
    (Of("Service"), "spec.ports.*.port", "", PORT),
    (Of("Service"), "spec.ports.*.targetPort", "", Between(0, 65_535)),
    (Of("Service"), "spec.ports.*.targetPort", "", Written(PortName)),
    (Of("Service"), "spec.ports.*.protocol", "", PROTOCOL),
    (Of("Service"), "spec.ports.*.nodePort", "", NodePort),
    (Of("Ingress"), "spec.rules.*.host", "", Written(Host)),
    (Of("Ingress"), "spec.rules.*.http.paths.*.pathType", "", OneOf("Prefix Exact ImplementationSpecific")),
    (Of("Ingress"), "spec.rules.*.http.paths.*.backend.service.port.name", "port.name", Written(PortName)),
    (Of("NetworkPolicy"), "spec.policyTypes.*", "policyTypes", OneOf("Ingress Egress")),
    (Of("NetworkPolicy"), "spec.ingress|egress.*.ports.*.protocol", "", PROTOCOL),
    (Of("NetworkPolicy"), "spec.ingress|egress.*.ports.*.port|endPort", "", PORT),
    (Of("NetworkPolicy"), "spec.ingress|egress.*.ports.*.port", "", Written(PortName)),
    (Peer, "ipBlock.cidr", "", Written(Cidr)),
    (Peer, "ipBlock.except.*", "except", Written(Cidr)),
    (Claim, "accessModes.*", "accessModes", ACCESS_MODE),
    (Claim, "volumeMode", "", OneOf("Filesystem Block")),
    (Claim, "resources.requests.storage", "", Written(Quantity)),
    (Of("PersistentVolume"), "spec.accessModes.*", "accessModes", ACCESS_MODE),
    (Of("PersistentVolume"), "spec.capacity.storage", "", Written(Quantity)),
    (Of("PersistentVolume"), "spec.persistentVolumeReclaimPolicy", "", OneOf("Retain Delete Recycle")),
    (Of("StorageClass"), "reclaimPolicy", "", OneOf("Retain Delete")),
    (Of("StorageClass"), "volumeBindingMode", "", OneOf("Immediate WaitForFirstConsumer")),
    (Of("ResourceQuota"), "spec.hard.*", "", Written(Quantity)),
    (Of("HorizontalPodAutoscaler"), "spec.maxReplicas", "", Between(1, MAX)),
    (Of("ConfigMap Secret"), "data|stringData|binaryData.*", "data", Keys(DataKey)),
    (Of("Secret"), "data.*", "", Base64),
    (Of("RoleBinding"), "roleRef.kind", "roleRef.kind", OneOf("Role ClusterRole")),
    (Of("ClusterRoleBinding"), "roleRef.kind", "roleRef.kind", OneOf("ClusterRole")),
    (BINDINGS, "roleRef.apiGroup", "roleRef.apiGroup", OneOf("rbac.authorization.k8s.io")),
    (BINDINGS, "subjects.*.kind", "subjects.kind", OneOf("ServiceAccount User Group")),
];

pub(super) fn faults(spec: &Spec) -> Vec<Fault> {
    let mut faults = Vec::new();
    for &(scope, path, name, allowed) in FIELDS {
        let fields = scope.select(spec, path);
        let mut found =
            fields.into_iter().filter_map(|field| fault(spec, field, if name.is_empty() { field.key.as_str() } else { name }, allowed));
        // All values of a Secret are usually written the same way, which is one mistake.
        if matches!(allowed, Base64) {
            faults.extend(found.next());
        } else {
            faults.extend(found);
        }
    }
    faults
}

/// A value of the wrong type is left to the check of fields, and an empty string means the default.
fn fault(spec: &Spec, field: &Node, name: &str, allowed: Allowed) -> Option<Fault> {
    let text = field.text().filter(|it| matches!(field.content, Content::Text(_)) && !it.is_empty() && !is_stand_in(it));
    // YAML reads a number with a leading zero as octal.
    let is_decimal = matches!(&field.content, Content::Plain(it) if it == "0" || !it.starts_with('0'));
    let number = field.int().filter(|_| is_decimal);
    match allowed {
        OneOf(values) => {
            text.filter(|text| values.split(' ').all(|it| it != *text)).map(|text| unsupported(spec, field, name, text, values))
        }
        Between(min, max) => number.filter(|it| !(min..=max).contains(it)).map(|_| out_of_range(field, name, min, max)),
        Written(format) => text.filter(|it| !format.accepts(it) && !is_variable(it)).map(|text| malformed(spec, field, name, text, format)),
        Keys(format) => {
            let key = field.key.as_str();
            (!key.is_empty() && key != "<<" && !is_stand_in(key) && !format.accepts(key)).then(|| malformed(spec, field, name, key, format))
        }
        NodePort => number.filter(|it| *it != 0 && !(30_000..=32_767).contains(it)).map(|_| Fault {
            reason: say!(why_node_ports),
            confidence: Confidence::Likely,
            ..out_of_range(field, name, 30_000, 32_767)
        }),
        Base64 => (field.text() == Some(NOT_BASE64)).then(|| not_base64(field)),
    }
}

/// Whether a text is to be replaced before the manifest is applied. Guides write such words in capitals: `PROJECT_ID`, `RELEASE-NAME-web`.
fn is_stand_in(text: &str) -> bool {
    let is_capitals = |word: &str| word.len() >= 4 && word.chars().all(|c| c.is_ascii_uppercase());
    let has_capitals = text.contains(['_', '-', '.']) && !text.contains(' ') && text.split(['_', '-', '.', '/']).any(is_capitals);
    is_placeholder(text) || text.contains("...") || has_capitals
}

/// Whether a name, host or size is one word in capitals, such as `DOMAIN`. Protocols are real attempts to name a port.
fn is_variable(text: &str) -> bool {
    text.len() >= 4 && text.chars().all(|c| c.is_ascii_uppercase()) && !matches!(text, "HTTP" | "HTTPS" | "GRPC")
}

fn unsupported(spec: &Spec, field: &Node, name: &str, text: &str, values: &'static str) -> Fault {
    let meant = if values.contains(' ') { closest(text, values.split(' ')) } else { Some(values) };
    let fix = match meant {
        Some(meant) => say!(fix_change, name, meant),
        None => say!(fix_set_one, name),
    };
    Fault::new(
        field,
        say!(cannot, name, value = shown(field)),
        say!(why_only_allows, kind = spec.kind(), name, values = values.replace(' ', ", ")),
        fix,
    )
    .with_edit(meant.and_then(|it| Edit::set(spec, field, it)))
}

fn out_of_range(field: &Node, name: &str, min: i64, max: i64) -> Fault {
    let range = if max == MAX { say!(least, min) } else { say!(between, min, max) };
    let fix = if name == "defaultMode" { say!(fix_write_mode) } else { say!(fix_set_number, name, range) };
    Fault::new(field, say!(out_range, name, value = shown(field)), say!(why_must, name, range), fix)
}

fn malformed(spec: &Spec, field: &Node, name: &str, text: &str, format: Format) -> Fault {
    let is_quoted_port = matches!(format, PortName) && field.key != "name" && field.int().is_some();
    let (value, meant) = (truncate(text, 80), format.corrected(text));
    let fix = match &meant {
        Some(meant) => say!(fix_change, name, meant = truncate(meant, 80)),
        None if is_quoted_port => say!(fix_remove_quotes, value),
        None => {
            say!(fix_replace_valid, value)
        }
    };
    let title = say!(title, name, value);
    Fault::new(field, title, format.rule(), fix).with_edit(meant.and_then(|it| Edit::set(spec, field, &it)))
}

fn not_base64(field: &Node) -> Fault {
    Fault::new(field, say!(value_not_base64, key = truncate(&field.key, 80)), say!(why_every_value), say!(fix_move_plain))
}
