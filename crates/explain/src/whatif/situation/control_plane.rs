//! The state of the control plane after a failure: etcd quorum, the API servers and their endpoint.

use std::collections::BTreeSet;

use porthole_base::kind::Kind;
use porthole_model::cluster::Cluster;
use porthole_model::component::Role;
use porthole_model::node::Node;
use porthole_model::object_ref::ObjectRef;
use porthole_model::pod::Pod;
use porthole_model::topology::{ControlPlaneNode, EtcdLayout, Presence, Quorum};

use crate::whatif::failure::{Failure, What};
use crate::whatif::known::Known;

/// The control plane right after the failures.
pub(crate) struct ControlPlane<'a> {
    /// The etcd quorum before and after; `None` if the members cannot be counted.
    pub quorum: Option<(Quorum, Quorum)>,
    /// The nodes with a working API server, before and after.
    pub servers: (Vec<&'a str>, Vec<&'a str>),
    /// Whether kubectl's endpoint is down although API servers are still running.
    pub no_address: bool,
    /// Nodes that keep running but cannot report, because their kubelets use that endpoint.
    pub stranded: BTreeSet<&'a str>,
    /// Whether the active controller manager was lost, which resets its node timers; `None` if unknown.
    pub leader_lost: Option<bool>,
}

impl<'a> ControlPlane<'a> {
    /// Applies the failures. `gone` returns whether a node is powered off or cut off.
    pub(crate) fn new(known: &'a Known<'a>, failures: &[Failure], gone: &dyn Fn(&str) -> bool) -> Self {
        let cluster = known.cluster;
        let fails = |what, node: &str| failures.iter().any(|it| it.what == what && it.of == node);
        let members = members(cluster);
        let stops = |node: &str| gone(node) || fails(What::Etcd, node);
        let quorum = members.map(|all| {
            let count = |alive: usize| u32::try_from(alive).unwrap_or(u32::MAX);
            let before = all.iter().filter(|it| it.1).count();
            let after = all.iter().filter(|it| it.1 && !stops(it.0)).count();
            (Quorum::new(count(all.len()), count(before)), Quorum::new(count(all.len()), count(after)))
        });
        let before = servers(cluster);
        let local = uses_local_etcd(cluster);
        let after: Vec<&str> = before
            .iter()
            .copied()
            .filter(|node| !gone(node) && !fails(What::ApiServer, node) && !(local && fails(What::Etcd, node)))
            .collect();
        let leads = |node: &str| gone(node) || failures.iter().any(|it| it.what == What::Controllers);
        let mut control = Self {
            quorum,
            no_address: false,
            stranded: BTreeSet::new(),
            leader_lost: is_leader_lost(cluster, "kube-controller-manager", &leads, before.iter().any(|it| leads(it))),
            servers: (before, after),
        };
        if control.writes() {
            let fails = failures.iter().any(|it| it.what == What::Balancer);
            control.no_address = fails || endpoint_node(cluster).is_some_and(|node| control.server_lost(node));
            if control.no_address {
                control.stranded = endpoint_clients(known, gone);
            }
        }
        control
    }

    /// Whether the API accepts writes. Controllers cannot act otherwise.
    pub(crate) fn writes(&self) -> bool {
        self.quorum.is_none_or(|(_, after)| after.has_majority()) && (self.servers.0.is_empty() || !self.servers.1.is_empty())
    }

    /// Whether kubectl can change anything.
    pub(crate) fn is_usable(&self) -> bool {
        self.writes() && !self.no_address
    }

    /// Whether the API server on that node worked before, and no longer does.
    pub(crate) fn server_lost(&self, node: &str) -> bool {
        self.servers.0.contains(&node) && !self.servers.1.contains(&node)
    }
}

/// The nodes that run an etcd member, each with whether it is alive; `None` if they cannot be counted.
fn members(cluster: &Cluster) -> Option<Vec<(&str, bool)>> {
    let silent = cluster.silent_among(&cluster.topology.control_plane);
    let answers = |node: &str| !silent.contains(node);
    let topology = &cluster.topology;
    if topology.quorum.is_some() {
        let ready = |id: &ObjectRef| cluster.pods.get(id).and_then(Pod::is_ready) == Some(true);
        let all = topology.control_plane.iter();
        return Some(all.map(|it| (it.node.as_str(), answers(&it.node) && it.etcd.pod().is_some_and(ready))).collect());
    }
    // k3s and RKE2 embed etcd, and mark its nodes with the `etcd` role.
    let listed = cluster.scope.covers_all(&Kind::Node) && topology.etcd != EtcdLayout::External;
    let own: Vec<(&str, bool)> = cluster
        .nodes
        .values()
        .filter(|node| listed && node.roles.contains("etcd"))
        .map(|node| (node.id.name.as_str(), node.is_ready() != Some(false)))
        .collect();
    (!own.is_empty()).then_some(own)
}

/// The nodes whose API server works, as far as the text shows.
fn servers(cluster: &Cluster) -> Vec<&str> {
    let silent = cluster.silent_among(&cluster.topology.control_plane);
    let works = |it: &&ControlPlaneNode| {
        let pod = match &it.api_server {
            Presence::Seen(id) => cluster.pods.get(id).and_then(Pod::is_ready) != Some(false),
            Presence::Absent { .. } => false,
            Presence::NotShown => true,
        };
        pod && !silent.contains(it.node.as_str())
    };
    cluster.topology.control_plane.iter().filter(works).map(|it| it.node.as_str()).collect()
}

/// Whether each API server uses only its local etcd member, which is the kubeadm default.
fn uses_local_etcd(cluster: &Cluster) -> bool {
    let local = |urls: &str| urls.split(',').all(|url| url.contains("//127.0.0.1:") || url.contains("//localhost:"));
    let flag = cluster.pods_of(Role::ApiServer).find_map(|pod| pod.flag("etcd-servers"));
    flag.map_or(cluster.topology.etcd == EtcdLayout::Stacked, |it| local(&it.value))
}

/// The node whose address kubectl uses, if any.
pub(crate) fn endpoint_node(cluster: &Cluster) -> Option<&str> {
    let host = cluster.endpoints.first()?.value.host.as_str();
    let has = |node: &&Node| node.id.name == host || node.internal_ip.as_ref().is_some_and(|ip| ip.value == host);
    cluster.nodes.values().find(has).map(|node| node.id.name.as_str())
}

/// The surviving nodes whose kubelets use the same endpoint as kubectl. k3s and RKE2 run a load balancer on every node. Since 1.33, kubeadm
/// points control-plane kubelets at their local API server. Source: docs.k3s.io/architecture, kubernetes/enhancements#4471.
fn endpoint_clients<'a>(known: &'a Known<'a>, gone: &dyn Fn(&str) -> bool) -> BTreeSet<&'a str> {
    if known.cluster.distribution.as_ref().is_some_and(|it| matches!(it.value.as_str(), "k3s" | "rke2")) {
        return BTreeSet::new();
    }
    let beside =
        |name: &str| known.times.minor.is_some_and(|it| it >= 33) && known.cluster.topology.control_plane.iter().any(|it| it.node == name);
    known.nodes.iter().copied().filter(|name| !gone(name) && !beside(name)).collect()
}

/// The node that holds a Lease in `kube-system`, if the text shows it. A holder is called `<node>_<uid>`.
fn lease_holder<'a>(cluster: &'a Cluster, name: &str) -> Option<&'a str> {
    let lease = cluster.others.get(&ObjectRef::namespaced(Kind::Lease, "kube-system", name))?;
    let holder = lease.at("spec.holderIdentity")?;
    Some(holder.value.split('_').next().unwrap_or_default()).filter(|it| !it.is_empty())
}

/// Whether the leader of the Lease `name` is lost; `None` if unknown. `any` is set if at least one candidate is lost.
fn is_leader_lost(cluster: &Cluster, name: &str, gone: &dyn Fn(&str) -> bool, any: bool) -> Option<bool> {
    if !any {
        return Some(false);
    }
    lease_holder(cluster, name).map(gone)
}
