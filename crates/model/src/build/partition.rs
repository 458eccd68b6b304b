//! Assigns each part of the text to a cluster. Clusters are distinguished by the user's corrections, by the contexts in commands, and by
//! complete node lists without common nodes. A part without such evidence belongs to the same cluster as the text before it.

use std::collections::BTreeSet;

use crate::build::part::{Part, Parts};

/// Evidence that identifies a cluster.
#[derive(Default)]
struct Evidence {
    names: Vec<String>,
    nodes: BTreeSet<String>,
    listed: bool,
}

/// Assigns each part to a cluster and returns the clusters' names, if known.
pub(super) fn partition(parts: &mut Parts) -> Vec<Option<String>> {
    // Use an order that depends only on the texts, not on the order in which they were added.
    let mut in_order: Vec<(u64, usize)> =
        (0..parts.all.len()).map(|at| (parts.source(u32::try_from(at).unwrap_or(u32::MAX)), at)).collect();
    in_order.sort_unstable();
    let mut clusters: Vec<Evidence> = Vec::new();
    let mut assigned: Vec<(usize, Option<usize>)> = in_order
        .iter()
        .map(|(_, at)| {
            (*at, parts.all.get(*at).filter(|part| corrected_cluster(part).is_none()).and_then(|part| place(part, &mut clusters)))
        })
        .collect();
    // A correction may name a cluster that only appears later.
    for (at, cluster) in &mut assigned {
        if let Some(name) = parts.all.get(*at).and_then(corrected_cluster) {
            *cluster = Some(named(name, &mut clusters));
        }
    }
    // Parts without evidence follow the part before them in the same text, else belong to the first cluster.
    let mut before: Option<(u32, usize)> = None;
    for (at, cluster) in assigned {
        let Some(part) = parts.all.get_mut(at) else { continue };
        let source = part.text.0;
        let inherited = before.filter(|(of_source, _)| *of_source == source).map(|(_, cluster)| cluster);
        part.cluster = cluster.or(inherited).unwrap_or(0);
        before = Some((source, part.cluster));
    }
    if clusters.is_empty() {
        return vec![None];
    }
    clusters.into_iter().map(|it| it.names.into_iter().next()).collect()
}

/// The cluster name from the user's correction.
fn corrected_cluster(part: &Part) -> Option<&str> {
    part.context.correction.as_ref()?.cluster.as_deref()
}

/// The cluster with that name, or with a node of that name; otherwise a new one.
fn named(name: &str, clusters: &mut Vec<Evidence>) -> usize {
    let known = |it: &Evidence| it.names.iter().any(|known| known == name) || it.nodes.contains(name);
    clusters.iter().position(known).unwrap_or_else(|| {
        clusters.push(Evidence { names: vec![name.to_owned()], ..Evidence::default() });
        clusters.len() - 1
    })
}

/// The cluster that matches the evidence of a part.
fn place(part: &Part, clusters: &mut Vec<Evidence>) -> Option<usize> {
    let name = part.context.asked.context.clone();
    let nodes: BTreeSet<String> = part.nodes.iter().cloned().collect();
    let by_name = name.as_ref().and_then(|name| clusters.iter().position(|it| it.names.contains(name)));
    let shares = |it: &Evidence| nodes.iter().any(|node| it.nodes.contains(node));
    let by_nodes = || clusters.iter().position(shares);
    let open = |it: &Evidence| {
        // Nothing contradicts it: no other name, and no list of other nodes.
        (name.is_none() || it.names.is_empty()) && (nodes.is_empty() || !it.listed || !(part.lists_nodes || nodes.len() > 2))
    };
    if name.is_none() && nodes.is_empty() {
        return None;
    }
    let found =
        by_name.or_else(|| if name.is_some() { clusters.iter().position(|it| shares(it) && it.names.is_empty()) } else { by_nodes() });
    let at = found.or_else(|| clusters.iter().position(open)).unwrap_or_else(|| {
        clusters.push(Evidence::default());
        clusters.len() - 1
    });
    let evidence = clusters.get_mut(at)?;
    if let Some(name) = name
        && !evidence.names.contains(&name)
    {
        evidence.names.push(name);
    }
    evidence.nodes.extend(nodes);
    evidence.listed |= part.lists_nodes;
    Some(at)
}
