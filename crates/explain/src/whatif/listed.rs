//! Whether the paste lists all objects of a kind, so that an absent object does not exist.

use porthole_base::command_line::CommandLine;
use porthole_base::kind::Kind;
use porthole_model::cluster::Cluster;

/// Whether all objects of a kind in a namespace are listed; `None` means all namespaces.
pub(crate) fn is_listed(cluster: &Cluster, kind: &Kind, namespace: Option<&str>) -> bool {
    cluster.scope.covering(kind, namespace).is_some()
        || cluster.provenance.origins.iter().any(|it| it.typed.verb == "get" && lists_among_others(&it.typed, kind))
}

/// `kubectl get deploy,pdb -A` prints nothing for a kind without objects, so only the command shows that the kind was listed.
fn lists_among_others(command: &CommandLine, kind: &Kind) -> bool {
    let [kinds] = command.operands.as_slice() else { return false };
    let is_everywhere = *kind == Kind::Node || command.has("all-namespaces");
    is_everywhere && !command.is_filtered() && kinds.contains(',') && kinds.split(',').any(|name| Kind::parse(name) == *kind)
}
