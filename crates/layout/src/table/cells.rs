//! What an object shows in each column.

use std::collections::BTreeMap;

use porthole_base::kind::Kind;
use porthole_base::order::Map;
use porthole_base::order::SharedSort;
use porthole_base::time::duration::human_duration;
use porthole_diagnose::result::finding::{Finding, Severity};
use porthole_model::cluster::{Cluster, Other};
use porthole_model::node::Node;
use porthole_model::object_ref::ObjectRef;
use porthole_model::part::PartId;
use porthole_model::pod::Pod;
use porthole_model::quantity::format_quantity;
use porthole_model::query::node_fit::{allocatable, requested_on_node};

use crate::health::{Ranked, node_health, pod_health};
use crate::scene::Health;
use crate::table::Column;

const POD_COLUMNS: [&str; 7] = ["NAMESPACE", "NAME", "READY", "STATUS", "RESTARTS", "AGE", "NODE"];
const NODE_COLUMNS: [&str; 9] = ["NAME", "STATUS", "ROLES", "VERSION", "INTERNAL-IP", "PODS", "CPU REQUESTS", "MEMORY REQUESTS", "AGE"];
/// Number of objects sampled to choose the columns and their widths.
const SAMPLE_SIZE: usize = 1_000;
/// Maximum number of columns taken from an object's fields.
const MAX_COLUMNS: usize = 8;
/// Maximum width of a column, in characters.
const MAX_COLUMN_CHARS: usize = 44;

/// The object in a row.
pub(crate) enum Item<'a> {
    Pod(&'a Pod),
    Node(&'a Node),
    Other(&'a Other),
}

/// The kinds that the text shows, pods and nodes first, with how many of each.
pub(crate) fn kinds(cluster: &Cluster) -> Vec<(Kind, u32)> {
    let mut kinds: Vec<(Kind, u32)> = Vec::new();
    for (kind, count) in [(Kind::Pod, cluster.pods.len()), (Kind::Node, cluster.nodes.len())] {
        if count > 0 {
            kinds.push((kind, u32::try_from(count).unwrap_or(u32::MAX)));
        }
    }
    for id in cluster.others.keys() {
        match kinds.last_mut().filter(|(kind, _)| *kind == id.kind) {
            Some((_, count)) => *count += 1,
            None => kinds.push((id.kind.clone(), 1)),
        }
    }
    kinds
}

/// The objects of a kind.
pub(crate) fn items<'a>(cluster: &'a Cluster, kind: &Kind) -> Vec<Item<'a>> {
    match kind {
        Kind::Pod => cluster.pods.values().map(Item::Pod).collect(),
        Kind::Node => cluster.nodes.values().map(Item::Node).collect(),
        _ => cluster.others.values().filter(|it| it.id.kind == *kind).map(Item::Other).collect(),
    }
}

/// The object at index `at` in the map that holds its kind.
pub(crate) fn item<'a>(cluster: &'a Cluster, kind: &Kind, at: usize) -> Option<Item<'a>> {
    match kind {
        Kind::Pod => cluster.pods.nth(at).map(|(_, it)| Item::Pod(it)),
        Kind::Node => cluster.nodes.nth(at).map(|(_, it)| Item::Node(it)),
        _ => cluster.others.nth(at).map(|(_, it)| Item::Other(it)),
    }
}

/// The columns of a kind, as wide as their cells.
pub(crate) fn columns(cluster: &Cluster, kind: &Kind, items: &[Item<'_>]) -> Vec<Column> {
    let titles: Vec<String> = match kind {
        Kind::Pod => POD_COLUMNS.map(str::to_owned).to_vec(),
        Kind::Node => NODE_COLUMNS.map(str::to_owned).to_vec(),
        _ => generic_columns(items),
    };
    let column = |title: String| {
        let letters = items.iter().take(SAMPLE_SIZE).map(|it| it.cell(cluster, &title).chars().count()).max().unwrap_or(0);
        let width = letters.max(title.chars().count() + 3).min(MAX_COLUMN_CHARS);
        Column { title, width: u32::try_from(width).unwrap_or(0) }
    };
    // Hide columns that are empty in every sampled row.
    let has_values =
        |it: &Column| it.title == "NAME" || items.iter().take(SAMPLE_SIZE).any(|item| !item.cell(cluster, &it.title).is_empty());
    titles.into_iter().map(column).filter(has_values).collect()
}

/// The columns for kinds other than pods and nodes: the most common table headings, or else `describe` keys, or else API paths.
fn generic_columns(items: &[Item<'_>]) -> Vec<String> {
    let mut counts: BTreeMap<&str, usize> = BTreeMap::new();
    for item in items.iter().take(SAMPLE_SIZE) {
        let Item::Other(it) = item else { continue };
        for name in it.fields.keys() {
            *counts.entry(name.as_str()).or_default() += 1;
        }
    }
    let priority = |name: &str| match name.contains('.') {
        _ if !name.contains(|c: char| c.is_lowercase() || c == '.') => 0,
        false => 1,
        true => 2 + usize::from(name.starts_with("metadata.")),
    };
    let best = counts.keys().map(|name| priority(name)).min().unwrap_or(0);
    let own = |name: &str| !matches!(name, "NAME" | "NAMESPACE" | "Name" | "Namespace" | "metadata.name" | "metadata.namespace");
    let mut names: Vec<(usize, &str)> =
        counts.iter().filter(|(name, _)| priority(name) == best && own(name)).map(|(name, count)| (usize::MAX - count, *name)).collect();
    names.sort_unstable();
    names.truncate(MAX_COLUMNS);
    // AGE comes last, as in kubectl.
    names.order_by_key(|(_, name)| *name == "AGE");
    ["NAMESPACE", "NAME"].into_iter().chain(names.into_iter().map(|(_, name)| name)).map(str::to_owned).collect()
}

impl Item<'_> {
    pub(crate) fn id(&self) -> &ObjectRef {
        match self {
            Self::Pod(it) => &it.id,
            Self::Node(it) => &it.id,
            Self::Other(it) => &it.id,
        }
    }

    /// The part that is selected when the user picks the row.
    pub(crate) fn part_id(&self) -> PartId {
        match self {
            Self::Node(it) => PartId::Node(it.id.name.clone()),
            _ => PartId::Pod(self.id().clone()),
        }
    }

    /// The health. For objects other than pods and nodes, it follows from their findings.
    pub(crate) fn health(&self, report: &Ranked<'_>) -> Option<Health> {
        match self {
            Self::Pod(it) => Some(pod_health(report, it)),
            Self::Node(it) => Some(node_health(report, it)),
            Self::Other(_) => match self.finding(report)?.severity {
                Severity::Critical => Some(Health::Broken),
                Severity::Warning => Some(Health::Look),
                Severity::Info => None,
            },
        }
    }

    /// The most severe finding about the object. On a tie, one with the object as its subject wins.
    pub(crate) fn finding<'r>(&self, report: &'r Ranked<'_>) -> Option<&'r Finding> {
        report.findings_about(self.id()).max_by_key(|it| (it.severity, it.subject == *self.id()))
    }

    /// The cell in the column `title`.
    pub(crate) fn cell(&self, cluster: &Cluster, title: &str) -> String {
        match (title, self) {
            ("NAME", _) => self.id().name.clone(),
            ("NAMESPACE", _) => self.id().namespace.clone().unwrap_or_default(),
            (_, Self::Pod(it)) => pod_cell(it, title),
            (_, Self::Node(it)) => node_cell(cluster, it, title),
            (_, Self::Other(it)) => it.fields.get(title).map_or_default(|it| it.value.clone()),
        }
    }

    /// Whether `is_match` accepts any of the object's searchable texts.
    pub(crate) fn matches(&self, mut is_match: impl FnMut(&str) -> bool) -> bool {
        let id = self.id();
        if is_match(&id.name) || id.namespace.as_deref().is_some_and(&mut is_match) {
            return true;
        }
        let labelled = |labels: &Map<String, String>, is_match: &mut dyn FnMut(&str) -> bool| {
            labels.iter().any(|(key, value)| is_match(key) || is_match(value) || is_match(&format!("{key}={value}")))
        };
        match self {
            Self::Pod(it) => {
                let texts = [&it.status, &it.node, &it.ip].into_iter().flatten();
                let images = it.containers.iter().filter_map(|it| it.image.as_ref());
                texts.chain(images).any(|it| is_match(&it.value)) || labelled(&it.labels, &mut is_match)
            }
            Self::Node(it) => {
                let texts = [&it.status, &it.version, &it.internal_ip, &it.os_image, &it.runtime].into_iter().flatten();
                texts.into_iter().any(|it| is_match(&it.value))
                    || it.roles.iter().any(|it| is_match(it))
                    || labelled(&it.labels, &mut is_match)
            }
            Self::Other(it) => it.fields.values().any(|it| is_match(&it.value)),
        }
    }
}

fn pod_cell(pod: &Pod, title: &str) -> String {
    let cell = match title {
        "READY" => pod.ready.as_ref().map(|it| format!("{}/{}", it.value.ready, it.value.total)),
        "STATUS" => pod.status.as_ref().map(|it| it.value.clone()),
        "RESTARTS" => pod.restarts.as_ref().map(|it| match it.value.last_ago_secs {
            Some(secs) => format!("{} ({} ago)", it.value.count, human_duration(secs)),
            None => it.value.count.to_string(),
        }),
        "AGE" => pod.age_secs.as_ref().map(|it| human_duration(it.value)),
        _ => pod.node.as_ref().map(|it| it.value.clone()),
    };
    cell.unwrap_or_default()
}

fn node_cell(cluster: &Cluster, node: &Node, title: &str) -> String {
    let name = node.id.name.as_str();
    let requests = |resource: &str| {
        let used = format_quantity(resource, requested_on_node(cluster, name, resource)?);
        Some(allocatable(node, resource).map_or_else(|| used.clone(), |of| format!("{used} / {}", format_quantity(resource, of))))
    };
    let cell = match title {
        "STATUS" => node.status.as_ref().map(|it| it.value.clone()),
        "ROLES" => Some(node.roles.iter().cloned().collect::<Vec<_>>().join(",")),
        "VERSION" => node.version.as_ref().map(|it| it.value.clone()),
        "INTERNAL-IP" => node.internal_ip.as_ref().map(|it| it.value.clone()),
        "PODS" => cluster.on_node.get(name).map(|it| it.len().to_string()),
        "CPU REQUESTS" => requests("cpu"),
        "MEMORY REQUESTS" => requests("memory"),
        _ => node.age_secs.as_ref().map(|it| human_duration(it.value)),
    };
    cell.unwrap_or_default()
}
