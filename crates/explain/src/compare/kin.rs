//! Whether two texts are from one cluster, and which of their clusters to compare.

use std::collections::BTreeSet;

use porthole_diagnose::result::diagnosis::Diagnosis;
use porthole_model::cluster::Cluster;
use porthole_session::report::Report;

use crate::compare::comparison::SameCluster;

/// A cluster with its diagnosis.
pub(super) type Judged<'a> = (&'a Cluster, &'a Diagnosis);

/// The two clusters to compare: those shown, unless only others match.
pub(super) fn choose_clusters<'a>(first: &'a Report, second: &'a Report) -> (Judged<'a>, Judged<'a>, SameCluster) {
    let shown: (Judged<'a>, Judged<'a>) = ((&first.cluster, &first.diagnosis), (&second.cluster, &second.diagnosis));
    let kin = kin(shown.0.0, shown.1.0);
    if kin != SameCluster::Same {
        for one in first.clusters() {
            if let Some(other) = second.clusters().into_iter().find(|other| self::kin(one.0, other.0) == SameCluster::Same) {
                return (one, other, SameCluster::Same);
            }
        }
    }
    (shown.0, shown.1, kin)
}

fn kin(one: &Cluster, other: &Cluster) -> SameCluster {
    let (nodes, others) = (nodes(one), nodes(other));
    if nodes.iter().any(|node| others.contains(node)) || hosts(one).any(|host| hosts(other).any(|it| it == host)) {
        return SameCluster::Same;
    }
    let named = one.name.is_some() && other.name.is_some() && one.name != other.name;
    if named || !nodes.is_empty() && !others.is_empty() { SameCluster::Different } else { SameCluster::Untold }
}

/// Every node that the text names, also in pods and names of static pods.
fn nodes(cluster: &Cluster) -> BTreeSet<&str> {
    let of_members = cluster.topology.control_plane.iter().map(|it| it.node.as_str());
    cluster.nodes.keys().chain(cluster.on_node.keys()).map(String::as_str).chain(of_members).collect()
}

/// The hosts of the API server, without names that many clusters use.
fn hosts(cluster: &Cluster) -> impl Iterator<Item = &str> {
    let all = cluster.endpoints.iter().map(|it| it.value.host.as_str());
    all.filter(|host| !host.starts_with("127.") && !matches!(*host, "" | "localhost" | "0.0.0.0" | "kubernetes.docker.internal" | "[::1]"))
}
