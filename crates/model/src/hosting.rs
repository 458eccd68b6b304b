//! Who runs a control plane whose pods are in no list.

use porthole_base::i18n::Phrase;
use porthole_base::kind::Kind;
use porthole_base::phrase;

use crate::cluster::Cluster;
use crate::component::{Certainty, Role};

/// The id and name of each service, and how the ids of the products that it installs begin.
const SERVICES: [(&str, &str, &[&str]); 4] = [
    ("eks", "Amazon EKS", &["eks-", "aws-vpc-cni"]),
    ("gke", "Google GKE", &["gke-"]),
    ("aks", "Azure AKS", &["aks-", "azure-cni", "azure-disk-csi"]),
    ("ack", "Alibaba Cloud ACK", &["ack-", "terway"]),
];
/// Distributions that run the control plane as processes on the host.
const BUILT_IN: [&str; 4] = ["k0s", "k3d", "k3s", "microk8s"];

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Hosting {
    Managed(&'static str),
    /// Only names suggest the service.
    LikelyManaged(&'static str),
    BuiltIn(&'static str),
}

pub fn hosting(cluster: &Cluster) -> Option<Hosting> {
    if cluster.pods_of(Role::ApiServer).next().is_some() {
        return None;
    }
    let has_own_nodes = !cluster.topology.control_plane.is_empty();
    let mut services = SERVICES.into_iter().filter(|_| !has_own_nodes);
    if let Some(distribution) = &cluster.distribution {
        let managed = if distribution.certainty == Certainty::Certain { Hosting::Managed } else { Hosting::LikelyManaged };
        let service = services.find(|(id, ..)| *id == distribution.value).map(|(_, name, _)| managed(name));
        return service.or(BUILT_IN.into_iter().find(|id| *id == distribution.value).map(Hosting::BuiltIn));
    }
    cluster.scope.covering(&Kind::Pod, Some("kube-system"))?;
    let products = || cluster.pods_in(Some("kube-system")).filter_map(|pod| Some(&pod.component.as_ref()?.product));
    let (_, name, _) = services.find(|(.., signs)| products().any(|id| signs.iter().any(|sign| id.starts_with(sign))))?;
    Some(Hosting::LikelyManaged(name))
}

/// What to call etcd in a distribution that may keep its state in an SQL database instead.
pub fn neutral_store_name(cluster: &Cluster) -> Option<Phrase> {
    let may_lack_etcd =
        matches!(hosting(cluster), Some(Hosting::BuiltIn(_))) && !cluster.nodes.values().any(|node| node.roles.contains("etcd"));
    may_lack_etcd.then(|| phrase!("datastore", "数据存储"))
}

impl Hosting {
    pub fn phrase(self) -> Phrase {
        match self {
            Self::Managed(name) => phrase!("managed by {name}", "由 {name} 托管", name = name),
            Self::LikelyManaged(name) => phrase!("likely managed by {name}", "很可能由 {name} 托管", name = name),
            Self::BuiltIn(name) => phrase!("built into {name}", "内置于 {name}", name = name),
        }
    }
}
