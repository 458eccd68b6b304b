//! Whether the paste lists all objects of a kind, so that an absent object does not exist.

use crate::base::kind::Kind;
use crate::model::cluster::Cluster;

/// Whether all objects of a kind in a namespace are listed; `None` means all namespaces.
pub fn is_listed(cluster: &Cluster, kind: &Kind, namespace: Option<&str>) -> bool {
    cluster.scope.covering(kind, namespace).is_some()
        || cluster.provenance.origins.iter().any(|it| it.verb == "get" && lists_among_others(&it.command, kind))
}

/// `kubectl get deploy,pdb -A` prints nothing for a kind without objects, so only the command shows that the kind was listed.
fn lists_among_others(command: &str, kind: &Kind) -> bool {
    let words = || command.split_whitespace();
    let is_filtered = command.contains('|') || words().any(|it| it.starts_with("-l") || it.contains("selector"));
    let is_everywhere = *kind == Kind::Node || words().any(|it| matches!(it, "-A" | "--all-namespaces"));
    is_everywhere && !is_filtered && words().filter(|it| it.contains(',')).flat_map(|it| it.split(',')).any(|it| Kind::parse(it) == *kind)
}
