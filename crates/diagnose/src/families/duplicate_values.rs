//! Values that must be unique for each node, but are not.

use std::collections::BTreeMap;

use porthole_base::span::Seen;
use porthole_model::component::Role;

use crate::prelude::*;

/// Nodes with the same value.
pub(crate) struct DuplicateValue<'a> {
    pub value: &'a str,
    /// The names of the nodes, two or more.
    pub nodes: Vec<&'a str>,
    /// The line of each node.
    pub evidence: Proof<Wording>,
}

impl DuplicateValue<'_> {
    /// The names of the first two nodes.
    pub(crate) fn first_two_nodes(&self) -> (&str, &str) {
        let name = |at: usize| self.nodes.get(at).copied().unwrap_or_default();
        (name(0), name(1))
    }
}

/// A value of each node, by its name.
pub(crate) type Values<'a> = Vec<(&'a str, &'a Seen<String>)>;

/// The address of each node, if necessary from its pods on the host network.
pub(crate) fn addresses(cluster: &Cluster) -> Values<'_> {
    let mut all: Values<'_> = cluster.nodes.iter().filter_map(|(name, node)| Some((name.as_str(), node.internal_ip.as_ref()?))).collect();
    let host = |pod: &&Pod| {
        let role = pod.component.as_ref().map(|it| it.role);
        role.is_some_and(Role::uses_host_network) && pod.is_well() == Some(true)
    };
    for name in cluster.on_node.keys().filter(|name| cluster.nodes.get(*name).is_none_or(|node| node.internal_ip.is_none())) {
        all.extend(cluster.pods_on(name).find(host).and_then(|pod| Some((name.as_str(), pod.ip.as_ref()?))));
    }
    all
}

/// The values that several nodes share; `label` is the note for the first line.
pub(crate) fn duplicate_values<'a>(values: Values<'a>, label: fn() -> Wording) -> Vec<DuplicateValue<'a>> {
    let mut by_value: BTreeMap<&str, Values<'a>> = BTreeMap::new();
    for (node, seen) in values {
        by_value.entry(seen.value.as_str()).or_default().push((node, seen));
    }
    // Redacted values look the same everywhere.
    let real = |value: &str| value.bytes().all(|it| it.is_ascii_hexdigit() || matches!(it, b'.' | b':' | b'/'));
    let several = by_value.into_iter().filter(|(value, nodes)| nodes.len() > 1 && real(value));
    several
        .filter_map(|(value, nodes)| {
            let ((_, first), rest) = nodes.split_first()?;
            let evidence = rest.iter().fold(Proof::new(first.span, label()), |proof, (_, seen)| proof.and(seen.span, Wording::Empty));
            Some(DuplicateValue { value, nodes: nodes.iter().map(|(node, _)| *node).collect(), evidence })
        })
        .collect()
}
