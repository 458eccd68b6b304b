//! Fields and statuses that a description shows and the model's spec does not keep.
//! Source: kubectl's describers (`staging/src/k8s.io/kubectl/pkg/describe/describe.go`).

use porthole_base::kind::Kind;
use porthole_base::span::Span;
use porthole_model::spec::Node;
use porthole_read::parse::outline::{Field, find};

use crate::drill::kubectl::rebuild::nodes::{Convert, below, boolean, copied, group, nonzero, number, put, series, string, text, time};

/// The kinds that have a field, its label in a description, its path in the API, and its type.
const FIELDS: &[(&str, &str, &str, Convert)] = &[
    ("Pod", "Priority", "spec.priority", number),
    ("Pod", "Priority Class Name", "spec.priorityClassName", string),
    ("Pod", "Runtime Class Name", "spec.runtimeClassName", string),
    ("Pod", "Node", "spec.nodeName", node_name),
    ("Pod", "Node", "status.hostIP", host_ip),
    ("Pod", "IP", "status.podIP", string),
    ("Pod", "QoS Class", "status.qosClass", string),
    ("Pod", "Reason", "status.reason", string),
    ("Pod", "Message", "status.message", string),
    ("Pod Job", "Start Time", "status.startTime", time),
    ("Pod PersistentVolumeClaim PersistentVolume", "Status", "status.phase", phase),
    ("Deployment", "StrategyType", "spec.strategy.type", string),
    ("Deployment", "MinReadySeconds", "spec.minReadySeconds", nonzero),
    ("Deployment", "RollingUpdateStrategy", "spec.strategy.rollingUpdate", rolling_update),
    ("StatefulSet", "Update Strategy", "spec.updateStrategy.type", string),
    ("DaemonSet", "Desired Number of Nodes Scheduled", "status.desiredNumberScheduled", number),
    ("DaemonSet", "Current Number of Nodes Scheduled", "status.currentNumberScheduled", number),
    ("DaemonSet", "Number of Nodes Scheduled with Up-to-date Pods", "status.updatedNumberScheduled", nonzero),
    ("DaemonSet", "Number of Nodes Scheduled with Available Pods", "status.numberAvailable", nonzero),
    ("Job", "Parallelism", "spec.parallelism", number),
    ("Job", "Completions", "spec.completions", number),
    ("Job", "Backoff Limit", "spec.backoffLimit", number),
    ("Job", "Completed At", "status.completionTime", time),
    ("Job CronJob", "Suspend", "spec.suspend", boolean),
    ("CronJob", "Concurrency Policy", "spec.concurrencyPolicy", string),
    ("CronJob", "Last Schedule Time", "status.lastScheduleTime", time),
    ("Service", "Session Affinity", "spec.sessionAffinity", string),
    ("Service", "External Traffic Policy", "spec.externalTrafficPolicy", string),
    ("Service", "Internal Traffic Policy", "spec.internalTrafficPolicy", string),
    ("PersistentVolumeClaim", "Capacity", "status.capacity.storage", string),
    ("Node", "PodCIDR", "spec.podCIDR", string),
    ("Node", "ProviderID", "spec.providerID", string),
];

/// The labels below `System Info`, and their keys in `status.nodeInfo`.
const NODE_INFO: [(&str, &str); 6] = [
    ("Architecture", "architecture"),
    ("Container Runtime Version", "containerRuntimeVersion"),
    ("Kernel Version", "kernelVersion"),
    ("Kubelet Version", "kubeletVersion"),
    ("Operating System", "operatingSystem"),
    ("OS Image", "osImage"),
];

/// The labels below the `Status` of a `PodDisruptionBudget`, and their keys in `status`.
const BUDGET: [(&str, &str); 4] = [
    ("Allowed disruptions", "disruptionsAllowed"),
    ("Current", "currentHealthy"),
    ("Desired", "desiredHealthy"),
    ("Total", "expectedPods"),
];

/// The words of the line `Replicas`, and their keys in `status`.
const REPLICAS: [(&str, &str); 5] = [
    ("total", "replicas"),
    ("current", "replicas"),
    ("updated", "updatedReplicas"),
    ("available", "availableReplicas"),
    ("unavailable", "unavailableReplicas"),
];

/// Adds the fields of an object of that kind to its tree.
pub(super) fn add(root: &mut Node, kind: &Kind, fields: &[Field]) {
    for (_, label, path, convert) in FIELDS.iter().filter(|row| row.0.split(' ').any(|it| it == kind.name())) {
        let (parent, key) = path.rsplit_once('.').unwrap_or_default();
        put(root, parent, copied(fields, label, key, *convert));
    }
    put(root, "", copied(fields, "Kind", "kind", string));
    put(root, "metadata", copied(fields, "CreationTimestamp", "creationTimestamp", time));
    put(root, "metadata", copied(fields, "Controlled By", "ownerReferences", owners));
    put(root, "metadata", copied(fields, "Finalizers", "finalizers", finalizers));
    put(root, "status", conditions(fields));
    if let Some(field) = find(fields, "Replicas") {
        for (count, word) in field.value.split(['|', '/']).filter_map(|it| it.trim().split_once(' ')) {
            put(root, "status", REPLICAS.iter().find(|it| it.0 == word).and_then(|it| nonzero(it.1, count, field.span)));
        }
    }
    match kind {
        Kind::Node => add_node(root, fields),
        Kind::PodDisruptionBudget => {
            for (label, key) in BUDGET {
                put(root, "status", copied(below(fields, "Status"), label, key, number));
            }
        }
        _ => {}
    }
}

fn add_node(root: &mut Node, fields: &[Field]) {
    let values = |label: &str| find(fields, label).map_or_default(|it| it.values().collect::<Vec<_>>());
    let labels = values("Labels").into_iter().map(|(line, span)| line.split_once('=').map(|(key, value)| text(key, value, span)));
    put(root, "metadata", group("labels", labels));
    let taints = values("Taints").into_iter().filter(|it| it.0.contains(':')).map(|(line, span)| group("", taint(line, span)));
    put(root, "spec", series("taints", taints));
    put(root, "spec", copied(fields, "Unschedulable", "unschedulable", boolean).filter(|it| it.text() == Some("true")));
    let address = |it: &Field| group("", [string("address", &it.value, it.span), string("type", &it.key, it.span)]);
    put(root, "status", series("addresses", below(fields, "Addresses").iter().map(address)));
    for (label, key) in [("Capacity", "capacity"), ("Allocatable", "allocatable")] {
        let amounts = below(fields, label).iter().filter(|it| !it.key.is_empty()).map(|it| string(&it.key, &it.value, it.span));
        put(root, "status", group(key, amounts));
    }
    put(root, "status", group("nodeInfo", NODE_INFO.map(|(label, key)| copied(below(fields, "System Info"), label, key, string))));
}

/// The entries of `key=value:Effect`, of which each part may be absent.
pub(super) fn taint(printed: &str, span: Span) -> [Option<Node>; 3] {
    let (pair, effect) = printed.split_once(':').unwrap_or((printed, ""));
    let (key, value) = pair.split_once('=').unwrap_or((pair, ""));
    [string("key", key, span), string("value", value, span), string("effect", effect, span)]
}

fn conditions(fields: &[Field]) -> Option<Node> {
    let table = find(fields, "Conditions")?.table();
    let mut items = Vec::new();
    for row in table.rows() {
        let cell = |header: &str, key: &str, convert: Convert| convert(key, row.cell(header).filter(|it| *it != "<none>")?, row.span);
        let status = cell("Status", "status", string).filter(|it| matches!(it.text(), Some("True" | "False" | "Unknown")));
        if status.is_some() {
            let entries = [
                status,
                cell("Type", "type", string),
                cell("Reason", "reason", string),
                cell("Message", "message", string),
                cell("LastHeartbeatTime", "lastHeartbeatTime", time),
                cell("LastTransitionTime", "lastTransitionTime", time),
            ];
            items.push(group("", entries));
        }
    }
    series("conditions", items)
}

/// `node-1/10.0.0.21`.
fn node_name(key: &str, value: &str, span: Span) -> Option<Node> {
    string(key, value.split('/').next()?, span)
}

fn host_ip(key: &str, value: &str, span: Span) -> Option<Node> {
    string(key, value.split_once('/')?.1, span)
}

/// kubectl prints `Terminating` in place of the phase, but it is not a phase.
fn phase(key: &str, value: &str, span: Span) -> Option<Node> {
    let phases = ["Pending", "Running", "Succeeded", "Failed", "Unknown", "Bound", "Lost", "Available", "Released"];
    string(key, value, span).filter(|_| phases.contains(&value))
}

/// `25% max unavailable, 1 max surge`.
fn rolling_update(key: &str, value: &str, span: Span) -> Option<Node> {
    let (unavailable, surge) = value.strip_suffix(" max surge")?.split_once(" max unavailable, ")?;
    let amount = |key: &str, value: &str| number(key, value, span).or_else(|| string(key, value, span));
    group(key, [amount("maxUnavailable", unavailable), amount("maxSurge", surge)])
}

/// `Deployment/web`.
fn owners(key: &str, value: &str, span: Span) -> Option<Node> {
    let (kind, name) = value.split_once('/')?;
    series(key, [group("", [string("kind", kind, span), string("name", name, span)])])
}

/// `[kubernetes.io/pvc-protection]`.
fn finalizers(key: &str, value: &str, span: Span) -> Option<Node> {
    series(key, value.strip_prefix('[')?.strip_suffix(']')?.split(' ').map(|it| string("", it, span)))
}

/// The `data` of a ConfigMap. Each key is underlined with `----`; its value and a blank line follow.
pub(super) fn config_data(lines: &[(&str, Span)]) -> Option<Node> {
    let start = lines.iter().position(|it| it.0 == "====")?;
    let section = lines.get(start + 1..)?;
    let section = section.get(..section.iter().rposition(|it| it.0 == "BinaryData")?)?;
    let mut values: Vec<(&str, Span, Vec<&str>)> = Vec::new();
    // One more blank line separates the last value from `BinaryData`.
    let mut rest = section.split_last()?.1.iter().peekable();
    while let Some(&(line, span)) = rest.next() {
        if let Some(key) = line.strip_suffix(':')
            && rest.next_if(|it| it.0 == "----").is_some()
        {
            values.push((key, span, Vec::new()));
        } else if let Some(last) = values.last_mut() {
            last.1.last = span.line;
            last.2.push(line);
        }
    }
    let entries = values.into_iter().map(|(key, span, printed)| {
        let value = printed.join("\n");
        Some(text(key, value.strip_suffix('\n').unwrap_or(&value), span))
    });
    group("data", entries)
}
