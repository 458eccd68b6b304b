//! The objects that provide a function of the cluster.

use porthole_base::kind::Kind;

use crate::cluster::Cluster;
use crate::component::{Certainty, Role};
use crate::identity::{Basis, runs_pods};
use crate::object_ref::ObjectRef;
use crate::query::services::selector;
use crate::query::storage::driver_name_parts;
use crate::recognise::recognise;

/// The role of a pod or workload in the cluster, also if it has no pod in the text. A Lease has the role of its holder.
pub fn role_of(cluster: &Cluster, id: &ObjectRef) -> Option<(Role, Basis)> {
    let (role, certainty) = match cluster.pods.get(id) {
        Some(pod) => pod.component.as_ref().map(|component| (component.role, component.certainty))?,
        None if runs_pods(&id.kind) || id.kind == Kind::Lease => {
            recognise(id.namespace.as_deref(), &id.name, &[]).map(|component| (component.role, component.certainty))?
        }
        None => return None,
    };
    Some((role, if certainty == Certainty::Certain { Basis::Proved } else { Basis::Guessed }))
}

/// Whether pods send their DNS queries to this Service. Distributions rename it, but keep its label or its DNS server.
pub fn is_dns_service(cluster: &Cluster, id: &ObjectRef) -> bool {
    if id.kind != Kind::Service || !matches!(id.namespace.as_deref(), Some("kube-system" | "openshift-dns")) {
        return false;
    }
    let ports = cluster.graph.spec(id).map_or_default(|service| service.service_ports());
    let has_label = cluster.others.get(id).and_then(selector).is_some_and(|(labels, _)| labels.contains(&("k8s-app", "kube-dns")));
    let has_name = || recognise(id.namespace.as_deref(), &id.name, &[]).is_some_and(|component| component.role == Role::Dns);
    (ports.is_empty() || ports.iter().any(|port| port.is("53"))) && (has_label || has_name())
}

/// The two parts of a storage driver.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum DriverPart {
    Provisioner,
    NodePlugin,
}

/// Which part of a storage driver a pod or workload is. This is always a guess, because no object references a driver to its pods.
pub fn driver_part(id: &ObjectRef, driver: &str) -> Option<DriverPart> {
    let is_in = |name: &str| driver_name_parts(driver).iter().any(|word| name.contains(word));
    if id.name.contains("provisioner") || id.name.contains("controller") {
        return (is_in(&id.name) || id.namespace.as_deref().is_some_and(is_in)).then_some(DriverPart::Provisioner);
    }
    is_in(&id.name).then_some(DriverPart::NodePlugin)
}
