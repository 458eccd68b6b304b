//! Scheduling rules that depend on other pods: pod affinity, anti-affinity, topology spread and host ports.
//! Source: the scheduler's plugins `interpodaffinity`, `podtopologyspread` and `nodeports`.

use std::collections::{BTreeMap, BTreeSet};

use porthole_model::cluster::Cluster;
use porthole_model::node::Node;
use porthole_model::object_ref::ObjectRef;
use porthole_model::pod::Pod;
use porthole_model::query::node_choice::NodeChoice;
use porthole_model::query::node_fit::untolerated;
use porthole_model::spec::{Node as Field, Selector};

const ANTI_AFFINITY: &str = "affinity.podAntiAffinity.requiredDuringSchedulingIgnoredDuringExecution.*";
const AFFINITY: &str = "affinity.podAffinity.requiredDuringSchedulingIgnoredDuringExecution.*";
const HOSTNAME: &str = "kubernetes.io/hostname";

/// The pods that have left their node, each with the node of its replacement, if it has one.
pub(crate) type Moved<'a> = BTreeMap<&'a ObjectRef, Option<&'a str>>;

/// The rules of all pods that were pasted as YAML or JSON.
pub(crate) struct Neighbours<'a> {
    cluster: &'a Cluster,
    /// One pod spec for each controller or bare pod.
    specs: BTreeMap<&'a ObjectRef, &'a Field>,
    /// Every required anti-affinity term, with its pod.
    repelling: Vec<(&'a Pod, &'a Field)>,
}

/// Where one pod may run.
#[derive(Default)]
pub(crate) struct Rules<'a> {
    /// Topology keys with a value that the node must not have.
    forbidden: Vec<(&'a str, &'a str)>,
    /// Topology keys with the values of which the node must have one.
    required: Vec<(&'a str, Vec<&'a str>)>,
    /// Nodes on which one of its host ports is taken.
    occupied: Vec<&'a str>,
}

impl Rules<'_> {
    /// Whether the pod may run on a node. A node whose labels are not shown passes.
    pub(crate) fn allow(&self, cluster: &Cluster, node: &str) -> bool {
        let has_labels = cluster.nodes.get(node).is_some_and(|it| !it.labels.is_empty());
        !self.occupied.contains(&node)
            && self.forbidden.iter().all(|(key, value)| domain(cluster, node, key) != Some(*value))
            && self.required.iter().all(|(key, values)| domain(cluster, node, key).map_or(!has_labels, |it| values.contains(&it)))
    }
}

impl<'a> Neighbours<'a> {
    /// Reads the rules once.
    pub(crate) fn new(cluster: &'a Cluster) -> Self {
        let objects = cluster.graph.of_kind("Pod").iter().filter(|it| it.is_editable());
        let specs: BTreeMap<&'a ObjectRef, &'a Field> =
            objects.filter_map(|it| Some((owner(cluster.pods.get(&it.id)?), it.root.get("spec")?))).collect();
        let mut repelling = Vec::new();
        for pod in cluster.pods.values() {
            if let Some(spec) = specs.get(owner(pod)).copied() {
                repelling.extend(spec.select(ANTI_AFFINITY).into_iter().map(|term| (pod, term)));
            }
        }
        Self { cluster, specs, repelling }
    }

    /// Whether the paste shows all scheduling rules of a pod, and all of them are modelled.
    pub(crate) fn is_decidable(&self, pod: &Pod) -> bool {
        let is_unmodelled = |path: &str, value: &str| {
            path.contains(".required") && path.contains(".namespaceSelector.")
                || path.starts_with("resourceClaims.")
                || path.starts_with("schedulingGates.")
                || path == "schedulerName" && value != "default-scheduler"
        };
        self.specs.contains_key(owner(pod)) && !pod.fields.iter().any(|(path, seen)| is_unmodelled(path, &seen.value))
    }

    /// The rules for the replacement of a pod. `is_open` says whether a node still accepts pods.
    pub(crate) fn rules(&self, pod: &'a Pod, moved: &Moved<'a>, is_open: &dyn Fn(&str) -> bool) -> Rules<'a> {
        let cluster = self.cluster;
        let node_of = |other: &'a Pod| -> Option<&'a str> {
            let current = other.node.as_ref().filter(|_| !other.is_over()).map(|it| it.value.as_str());
            moved.get(&&other.id).copied().unwrap_or(current).filter(|_| other.id != pod.id)
        };
        let domains = |term: &'a Field| -> Vec<&'a str> {
            let matching = cluster.pods.values().filter(|other| term_matches(term, pod, other));
            matching.filter_map(|other| domain(cluster, node_of(other)?, topology_key(term))).collect()
        };
        let mut rules = Rules::default();
        for &(other, term) in &self.repelling {
            if term_matches(term, other, pod) {
                let key = topology_key(term);
                rules.forbidden.extend(node_of(other).and_then(|node| domain(cluster, node, key)).map(|value| (key, value)));
            }
        }
        let Some(spec) = self.specs.get(owner(pod)).copied() else { return rules };
        for term in spec.select(ANTI_AFFINITY) {
            rules.forbidden.extend(domains(term).into_iter().map(|value| (topology_key(term), value)));
        }
        for term in spec.select(AFFINITY) {
            let values = domains(term);
            // The first pod of a group that attracts itself may run anywhere.
            if !values.is_empty() || !term_matches(term, pod, pod) {
                rules.required.push((topology_key(term), values));
            }
        }
        for term in spec.select("topologySpreadConstraints.*") {
            if term.text_at("whenUnsatisfiable") == Some("DoNotSchedule") {
                rules.required.push((topology_key(term), within_skew(cluster, pod, term, &domains(term), is_open)));
            }
        }
        let ports = host_ports(spec);
        if !ports.is_empty() {
            let clashes =
                |other: &Pod| self.specs.get(owner(other)).is_some_and(|it| host_ports(it).iter().any(|port| ports.contains(port)));
            rules.occupied = cluster.pods.values().filter(|it| clashes(it)).filter_map(node_of).collect();
        }
        rules
    }
}

/// The domains that can take one more pod. By default, a cordoned node still counts as a domain.
fn within_skew<'a>(cluster: &'a Cluster, pod: &Pod, term: &Field, taken: &[&str], is_open: &dyn Fn(&str) -> bool) -> Vec<&'a str> {
    let choice = NodeChoice::of(pod);
    let counts = |node: &Node| {
        (term.text_at("nodeAffinityPolicy") == Some("Ignore") || choice.matches(node) != Some(false))
            && (term.text_at("nodeTaintsPolicy") != Some("Honor") || is_open(&node.id.name) && untolerated(pod, node).is_empty())
    };
    let nodes = cluster.nodes.values().filter(|it| counts(it));
    let all: BTreeSet<_> = nodes.filter_map(|it| domain(cluster, &it.id.name, topology_key(term))).collect();
    let number = |key: &str| term.text_at(key).and_then(|it| it.parse::<usize>().ok()).unwrap_or(1);
    let pods_in = |value: &str| taken.iter().filter(|it| **it == value).count();
    let fewest = if all.len() < number("minDomains") { 0 } else { all.iter().copied().map(pods_in).min().unwrap_or(0) };
    let own = usize::from(term_matches(term, pod, pod));
    all.into_iter().filter(|it| pods_in(it) + own <= fewest.saturating_add(number("maxSkew"))).collect()
}

fn owner(pod: &Pod) -> &ObjectRef {
    pod.owner.as_ref().map_or(&pod.id, |it| &it.value)
}

fn topology_key(term: &Field) -> &str {
    term.text_at("topologyKey").unwrap_or(HOSTNAME)
}

fn host_ports(spec: &Field) -> Vec<&str> {
    spec.select("containers.*.ports.*.hostPort").into_iter().filter_map(Field::text).collect()
}

/// A node's value for a topology key.
fn domain<'a>(cluster: &'a Cluster, node: &'a str, key: &str) -> Option<&'a str> {
    let label = cluster.nodes.get(node).and_then(|it| it.labels.get(key));
    label.map(String::as_str).or((key == HOSTNAME).then_some(node))
}

/// Whether a term of the pod `holder` selects the pod `other`.
fn term_matches(term: &Field, holder: &Pod, other: &Pod) -> bool {
    let namespaces = term.select("namespaces.*");
    let is_in_scope = term.get("namespaceSelector").is_some()
        || namespaces.is_empty() && holder.id.namespace == other.id.namespace
        || namespaces.iter().any(|it| it.text() == other.id.namespace.as_deref());
    is_in_scope
        && term.get("labelSelector").is_some_and(|it| Selector::new(it).matches(&|key| other.labels.get(key).map(String::as_str)))
        && term.select("matchLabelKeys.*").into_iter().filter_map(Field::text).all(|key| holder.labels.get(key) == other.labels.get(key))
}
