//! What a custom column holds: from its JSON path, or from its title if the command is not visible.

use porthole_base::kind::Kind;

use crate::parse::record::NODE_CONDITIONS;

/// The content of a column.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Meaning {
    /// The same as this column of `kubectl get`.
    Column(&'static str),
    /// A number of replicas, which the API omits if it is 0.
    Count(&'static str),
    /// A pod's phase.
    Phase,
    /// Why a pod failed, or why its containers wait or have exited.
    Reason,
    /// The same for init containers.
    InitReason,
    /// Why containers exited the last time.
    LastReason,
    /// When a pod was deleted.
    Deleted,
    /// Whether each container, or the pod, is ready.
    Ready,
    /// The restarts of each container.
    Restarts,
    /// Status or reason of a node's Ready condition.
    NodeReady,
    /// The types of a node's conditions, whichever were selected.
    ConditionTypes,
    /// Their statuses.
    ConditionStatuses,
    /// The status of the last one, which is usually Ready.
    LastConditionStatus,
    /// Whether a node is cordoned.
    Unschedulable,
    /// A value that is kept under its title.
    Titled(String),
    /// Nothing that is read.
    Unused,
}

/// Paths of any kind, with their columns.
const COLUMNS: &[(&str, &str)] = &[
    ("metadata.name", "NAME"),
    ("metadata.namespace", "NAMESPACE"),
    ("status.phase", "STATUS"),
    ("status.podIP", "IP"),
    ("spec.nodeName", "NODE"),
    ("status.nodeInfo.kubeletVersion", "VERSION"),
    ("status.nodeInfo.osImage", "OS-IMAGE"),
    ("status.nodeInfo.kernelVersion", "KERNEL-VERSION"),
    ("status.nodeInfo.containerRuntimeVersion", "CONTAINER-RUNTIME"),
    ("spec.replicas", "DESIRED"),
    ("status.desiredNumberScheduled", "DESIRED"),
    ("spec.storageClassName", "STORAGECLASS"),
];
const COUNTS: &[(&str, &str)] = &[
    ("status.readyReplicas", "READY"),
    ("status.numberReady", "READY"),
    ("status.availableReplicas", "AVAILABLE"),
    ("status.numberAvailable", "AVAILABLE"),
];
const OF_EVENTS: &[(&str, &str)] = &[
    ("involvedObject.name", "NAME"),
    ("involvedObject.kind", "KIND"),
    ("involvedObject.namespace", "NAMESPACE"),
    ("metadata.namespace", "NAMESPACE"),
    ("type", "TYPE"),
    ("reason", "REASON"),
    ("message", "MESSAGE"),
    ("count", "COUNT"),
    ("lastTimestamp", "LAST SEEN"),
    ("source.component", "SOURCE"),
];
/// Titles that rules would take for the column of `kubectl get`, whatever the user put there.
const RESERVED: [&str; 9] = ["NAME", "NAMESPACE", "STATUS", "READY", "AVAILABLE", "DESIRED", "CURRENT", "AGE", "STORAGECLASS"];

/// A title in capitals, without separators.
pub(crate) fn normalised(title: &str) -> String {
    title.chars().filter(char::is_ascii_alphanumeric).map(|c| c.to_ascii_uppercase()).collect()
}

impl Meaning {
    /// From the path of a column: `.status.conditions[?(@.type==Ready)].status`.
    pub(crate) fn of_path(resource: &str, title: &str, path: &str) -> Self {
        let path = path.trim_matches(['{', '}', '.']);
        let (before, rest) = path.split_once('[').unwrap_or((path, ""));
        let (filter, after) = rest.split_once(']').unwrap_or_default();
        let plain = [before, after].concat();
        let selected = filter.rsplit('=').next().unwrap_or_default().trim_matches([' ', '\\', ')', '"', '\'']);
        let of_ready = selected == "Ready";
        let find = |table: &[(&str, &'static str)]| table.iter().find(|(own, _)| *own == plain).map(|(_, column)| *column);
        let of_container = plain.strip_prefix("status.containerStatuses.").unwrap_or_default();
        let is_reason = plain.ends_with(".state.waiting.reason") || plain.ends_with(".state.terminated.reason");
        match (resource, plain.as_str()) {
            ("events", _) => find(OF_EVENTS).map_or(Self::Unused, Self::Column),
            ("pods", "status.phase") => Self::Phase,
            ("pods", "status.reason") => Self::Reason,
            ("pods", "metadata.deletionTimestamp") => Self::Deleted,
            ("pods", "status.conditions.status") if of_ready => Self::Ready,
            ("pods", _) if is_reason && of_container.is_empty() => Self::InitReason,
            ("pods", _) if is_reason => Self::Reason,
            ("pods", _) if of_container == "lastState.terminated.reason" => Self::LastReason,
            ("pods", _) if of_container == "ready" => Self::Ready,
            ("pods", _) if of_container == "restartCount" => Self::Restarts,
            ("nodes", "status.conditions.status") if of_ready => Self::NodeReady,
            ("nodes", "status.conditions.status") if filter.starts_with("-1") => Self::LastConditionStatus,
            ("nodes", "status.conditions.status") if !filter.starts_with('?') => Self::ConditionStatuses,
            ("nodes", "status.conditions.status") => Self::of_node_condition(selected),
            ("nodes", "status.conditions.type") if !filter.starts_with('?') => Self::ConditionTypes,
            ("nodes", "status.conditions.reason") => Self::NodeReady,
            ("nodes", "spec.unschedulable") => Self::Unschedulable,
            ("nodes", "status.phase") => Self::Unused,
            ("nodes", "status.addresses.address") if filter.contains("InternalIP") => Self::Column("INTERNAL-IP"),
            (_, "status.conditions.status") if of_ready => Self::Column("READY"),
            _ => find(COLUMNS).map(Self::Column).or_else(|| find(COUNTS).map(Self::Count)).unwrap_or_else(|| Self::titled(resource, title)),
        }
    }

    fn of_node_condition(name: &str) -> Self {
        NODE_CONDITIONS.into_iter().find(|it| it.eq_ignore_ascii_case(name)).map_or(Self::Unused, Self::Column)
    }

    fn titled(resource: &str, title: &str) -> Self {
        let title = title.to_ascii_uppercase();
        let is_kept = match Kind::parse(resource) {
            Kind::Pod | Kind::Node | Kind::Secret | Kind::ConfigMap => false,
            // The columns of custom resources are judged by their values.
            Kind::Other(_) => !matches!(title.as_str(), "NAME" | "NAMESPACE"),
            _ => !RESERVED.contains(&title.as_str()),
        };
        if is_kept { Self::Titled(title) } else { Self::Unused }
    }

    /// From the normalised title of a column of pods or nodes.
    pub(crate) fn of_title(resource: &str, title: &str) -> Self {
        match (resource, title) {
            (_, "NAME") | ("pods", "POD" | "PODNAME") | ("nodes", "NODE" | "NODENAME") => Self::Column("NAME"),
            (_, "AGE") => Self::Column("AGE"),
            ("pods", "NAMESPACE" | "NS") => Self::Column("NAMESPACE"),
            ("pods", "NODE" | "NODENAME") => Self::Column("NODE"),
            ("pods", "IP" | "PODIP") => Self::Column("IP"),
            ("pods", "PHASE" | "STATUS" | "STATE") => Self::Phase,
            ("pods", "REASON" | "WAITING" | "WAITINGREASON") => Self::Reason,
            ("pods", "LASTREASON" | "LASTSTATE" | "LAST") => Self::LastReason,
            ("pods", "READY") => Self::Ready,
            ("pods", "RESTARTS" | "RESTARTCOUNT") => Self::Restarts,
            ("nodes", "STATUS" | "READY" | "REASON" | "STATE" | "CONDITION") => Self::NodeReady,
            ("nodes", "VERSION" | "KUBELET" | "KUBELETVERSION") => Self::Column("VERSION"),
            ("nodes", "UNSCHEDULABLE") => Self::Unschedulable,
            ("nodes", _) => Self::of_node_condition(title),
            _ => Self::Unused,
        }
    }
}
