//! A Node object → node, with STATUS and ROLES as `kubectl get` would print them.

use porthole_base::order::Map;
use porthole_base::span::{Seen, Span};
use porthole_base::time::Stamp;
use porthole_base::tree::Value;
use porthole_read::parse::record::Object;

use crate::build::flatten::flatten_at;
use crate::build::managed_fields;
use crate::build::part::Part;
use crate::build::pod_object::metadata_map;
use crate::node::Node;
use crate::pod::Condition;

/// Label prefix from which `kubectl get nodes` derives ROLES. Source: kubectl's printers, `findNodeRoles`.
pub(super) const ROLE_LABEL: &str = "node-role.kubernetes.io/";
/// The older label with a single role. Same source.
pub(super) const OLD_ROLE_LABEL: &str = "kubernetes.io/role";

/// Reads the fields of an object.
pub(super) fn read(node: &mut Node, it: Object<'_>, part: &mut Part) {
    let seen = |path: &str| it.value.at(path).and_then(|value| Some(Seen::new(value.str()?.to_owned(), it.span(value))));
    let children = |path: &str| it.value.at(path).into_iter().flat_map(Value::children);
    let of_meta = |key: &str| it.metadata.get(key).into_iter().flat_map(Value::children);
    node.created = it.metadata.get("creationTimestamp").and_then(|value| Some(Seen::new(Stamp::parse(value.str()?)?, it.span(value))));
    node.roles_seen = it.metadata.get("labels").map(|labels| it.span(labels));
    for label in of_meta("labels") {
        let value = label.str().unwrap_or_default();
        let role = label.key().strip_prefix(ROLE_LABEL).or_else(|| (label.key() == OLD_ROLE_LABEL).then_some(value));
        if let Some(role) = role.filter(|role| !role.is_empty()) {
            node.roles.insert(role.to_owned());
            node.roles_seen = Some(it.span(label));
        }
    }
    (node.labels, node.annotations) = (metadata_map(it, "labels"), metadata_map(it, "annotations"));
    let text = |value: Value<'_>, key: &str| value.get(key).and_then(Value::str).unwrap_or_default().to_owned();
    let taint = |taint: Value<'_>| {
        let value = text(taint, "value");
        let equals = if value.is_empty() { "" } else { "=" };
        Seen::new(format!("{}{equals}{value}:{}", text(taint, "key"), text(taint, "effect")), it.span(taint))
    };
    // Only a complete object proves that there are none.
    if it.value.get("spec").is_some() {
        node.taints = Some(children("spec.taints").map(taint).collect());
    }
    for condition in children("status.conditions") {
        let own = |key: &str| condition.get(key).and_then(Value::str).map(str::to_owned);
        let Some((kind, status)) = own("type").zip(own("status")) else { continue };
        let since = part.observed_in(it, condition, "lastTransitionTime");
        part.observed_in(it, condition, "lastHeartbeatTime");
        let value = Condition { status, reason: own("reason"), message: own("message"), since };
        let span = it.span(condition.get("status").unwrap_or(condition));
        node.conditions.insert(kind, Seen::new(value, span));
    }
    let cordoned = it.value.at("spec.unschedulable").filter(|value| value.bool() == Some(true));
    status(node, cordoned.map(|value| it.span(value)));
    node.version = seen("status.nodeInfo.kubeletVersion");
    node.runtime = seen("status.nodeInfo.containerRuntimeVersion");
    node.os_image = seen("status.nodeInfo.osImage");
    node.kernel = seen("status.nodeInfo.kernelVersion");
    node.internal_ip = children("status.addresses")
        .find(|address| address.get("type").and_then(Value::str) == Some("InternalIP"))
        .and_then(|address| address.get("address"))
        .and_then(|value| Some(Seen::new(value.str()?.to_owned(), it.span(value))));
    node.fields = Map::new();
    for path in ["status.capacity", "status.allocatable", "status.nodeInfo", "spec"] {
        let Some(value) = it.value.at(path) else { continue };
        for (key, value) in flatten_at(value, it.places, &["taints"]) {
            node.fields.insert(format!("{path}.{key}"), value);
        }
    }
    if cordoned.is_some() {
        managed_fields::read(it, &mut node.fields, part);
    }
    if let (Some(created), Some(now)) = (&node.created, part.newest.as_ref()) {
        node.age_secs = Some(Seen::new((now.value.0 - created.value.0).max(0), created.span));
    }
    node.sightings.push(it.name_span());
}

/// STATUS from the Ready condition and `spec.unschedulable`. Source: kubectl's printers, `printNode`.
pub(super) fn status(node: &mut Node, cordoned: Option<Span>) {
    let Some(ready) = node.conditions.get("Ready") else { return };
    let word = match ready.value.status.as_str() {
        "True" => "Ready",
        _ => "NotReady",
    };
    // As evidence, quote the condition if the node is not ready, else the line that cordons it.
    node.status = Some(match cordoned {
        Some(span) => Seen::new(format!("{word},SchedulingDisabled"), if word == "Ready" { span } else { ready.span }),
        None => Seen::new(word.to_owned(), ready.span),
    });
}
