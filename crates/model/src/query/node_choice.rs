//! The labels that a pod requires of its node. They are read once, and then compared only with the nodes that can have them.

use std::fmt;

use crate::cluster::Cluster;
use crate::node::Node;
use crate::pod::Pod;
use crate::spec::selector::meets;

/// The API path of the required node affinity.
const TERMS: &str = "affinity.nodeAffinity.requiredDuringSchedulingIgnoredDuringExecution.nodeSelectorTerms";
/// The only key that `matchFields` allows.
const NAME_FIELD: &str = "metadata.name";

/// A node selector and a required node affinity.
pub struct NodeChoice<'a> {
    pub(super) selector: Vec<(&'a str, &'a str)>,
    /// Alternatives. Without any, every node matches.
    pub(super) terms: Vec<Vec<Expression<'a>>>,
}

pub(super) struct Expression<'a> {
    key: &'a str,
    operator: &'a str,
    values: Vec<&'a str>,
}

impl<'a> NodeChoice<'a> {
    pub fn of(pod: &'a Pod) -> Self {
        let entries = pod.fields.iter().filter_map(|(path, seen)| Some((path.strip_prefix("nodeSelector.")?, seen.value.as_str())));
        let mut selector: Vec<(&str, &str)> = entries.map(|(key, value)| pair(key, value)).collect();
        // The text may show the pod in both forms.
        selector.sort_unstable();
        selector.dedup();
        let has_terms = pod.fields.keys().any(|path| path.starts_with(TERMS));
        Self { selector, terms: if has_terms { (0..pod.fields.len()).map_while(|number| term(pod, number)).collect() } else { Vec::new() } }
    }

    /// Whether it requires no label. The pod of a DaemonSet names its node.
    pub fn is_empty(&self) -> bool {
        self.selector.is_empty() && !self.terms.iter().flatten().any(Expression::is_about_label)
    }

    /// `None` if the labels of the node are unknown.
    pub fn matches(&self, node: &Node) -> Option<bool> {
        if node.labels.is_empty() {
            return None;
        }
        let has_labels = self.selector.iter().all(|(key, value)| node.labels.get(*key).is_some_and(|own| own == value));
        let holds = |term: &Vec<Expression<'_>>| term.iter().all(|expression| expression.matches(node));
        Some(has_labels && (self.terms.is_empty() || self.terms.iter().any(holds)))
    }

    /// The nodes that are known to match, in order.
    pub fn nodes<'c>(&self, cluster: &'c Cluster) -> impl Iterator<Item = &'c Node> {
        let positions = self.candidates(cluster).unwrap_or_else(|| (0..cluster.nodes.len()).collect());
        positions.into_iter().filter_map(|position| Some(cluster.nodes.nth(position)?.1)).filter(|node| self.matches(node) == Some(true))
    }

    /// The positions of the nodes that have the rarest of the required labels; `None` if no value is required.
    fn candidates(&self, cluster: &Cluster) -> Option<Vec<usize>> {
        let by_selector = self.selector.iter().map(|(key, value)| cluster.positions_of_nodes(key, value));
        let by_affinity = self.candidates_by_affinity(cluster);
        by_selector.chain(by_affinity.as_deref()).min_by_key(|positions| positions.len()).map(<[usize]>::to_vec)
    }

    fn candidates_by_affinity(&self, cluster: &Cluster) -> Option<Vec<usize>> {
        if self.terms.is_empty() {
            return None;
        }
        let mut positions = Vec::new();
        for term in &self.terms {
            let lists = term.iter().filter(|expression| expression.operator == "In" && expression.is_about_label());
            let rarest = lists.min_by_key(|expression| expression.listed_nodes(cluster).map(<[usize]>::len).sum::<usize>())?;
            positions.extend(rarest.listed_nodes(cluster).flatten());
        }
        positions.sort_unstable();
        positions.dedup();
        Some(positions)
    }
}

/// Key and value: `describe` numbers its lines, an API object has the key in the path.
fn pair<'a>(key: &'a str, value: &'a str) -> (&'a str, &'a str) {
    if key.parse::<u32>().is_ok() { value.split_once('=').unwrap_or((value, "")) } else { (key, value) }
}

fn term(pod: &Pod, number: usize) -> Option<Vec<Expression<'_>>> {
    let mut expressions = Vec::new();
    for list in ["matchExpressions", "matchFields"] {
        expressions.extend((0..pod.fields.len()).map_while(|at| Expression::read(pod, &format!("{TERMS}.{number}.{list}.{at}"))));
    }
    (!expressions.is_empty()).then_some(expressions)
}

impl<'a> Expression<'a> {
    fn read(pod: &'a Pod, path: &str) -> Option<Self> {
        let field = |name: &str| pod.fields.get(&format!("{path}.{name}")).map(|seen| seen.value.as_str());
        let values = (0..pod.fields.len()).map_while(|at| field(&format!("values.{at}")));
        Some(Self { key: field("key")?, operator: field("operator")?, values: values.collect() })
    }

    pub(super) fn is_about_label(&self) -> bool {
        self.key != NAME_FIELD
    }

    fn listed_nodes<'c>(&self, cluster: &'c Cluster) -> impl Iterator<Item = &'c [usize]> {
        self.values.iter().map(|value| cluster.positions_of_nodes(self.key, value))
    }

    fn matches(&self, node: &Node) -> bool {
        let value = if self.key == NAME_FIELD { Some(&node.id.name) } else { node.labels.get(self.key) };
        meets(value.map(String::as_str), self.operator, &self.values)
    }
}

impl fmt::Display for Expression<'_> {
    /// `disktype=nvme|ssd`
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        const MAX_SHOWN_VALUES: usize = 8;
        let shown = self.values.iter().copied().take(MAX_SHOWN_VALUES).chain((self.values.len() > MAX_SHOWN_VALUES).then_some("…"));
        let (key, values) = (self.key, shown.collect::<Vec<_>>().join("|"));
        match self.operator {
            "In" => write!(f, "{key}={values}"),
            "NotIn" => write!(f, "{key}!={values}"),
            "Exists" => f.write_str(key),
            "DoesNotExist" => write!(f, "!{key}"),
            other => write!(f, "{key} {other} {values}"),
        }
    }
}
