//! Whether the volumes of a pod can follow it to another node.

use porthole_base::kind::Kind;
use porthole_model::cluster::{Cluster, Other};
use porthole_model::component::Role;
use porthole_model::node::Node;
use porthole_model::node_group;
use porthole_model::object_ref::ObjectRef;
use porthole_model::pod::Pod;
use porthole_model::query::storage::{claims_of, storage_class};
use porthole_model::spec::{Node as Field, Selector};

/// The kind of storage that a pod uses, from least to most tied to its node.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Volume {
    /// No claim that the text shows.
    None,
    /// Many nodes can use it at a time.
    Shared,
    /// One node can use it at a time.
    OneNode,
    /// One node in its zone can use it at a time.
    Zonal,
    /// It is on the disk of its node.
    Local,
}

/// Provisioners that use the disk of a node. Source: the documentation of each; `kubernetes.io/no-provisioner` is for local volumes.
const LOCAL: [&str; 12] = [
    "kubernetes.io/no-provisioner",
    "rancher.io/local-path",
    "openebs.io/local",
    "local.csi.openebs.io",
    "topolvm.io",
    "topolvm.cybozu.com",
    "yodaplugin.csi.alibabacloud.com",
    "local.csi.aliyun.com",
    "hostpath.csi.k8s.io",
    "docker.io/hostpath",
    "k8s.io/minikube-hostpath",
    "microk8s.io/hostpath",
];

/// Provisioners of disks that can by default be attached only within their zone. Source: the documentation of each.
const ZONAL: [&str; 8] = [
    "ebs.csi.aws.com",
    "ebs.csi.eks.amazonaws.com",
    "kubernetes.io/aws-ebs",
    "pd.csi.storage.gke.io",
    "kubernetes.io/gce-pd",
    "disk.csi.azure.com",
    "diskplugin.csi.alibabacloud.com",
    "com.tencent.cloud.csi.cbs",
];

/// The nodes on which the volumes of a pod can be used.
pub(crate) struct Mounts<'a> {
    /// For each volume with a node affinity, its alternative terms.
    affinities: Vec<Vec<&'a Field>>,
    /// The zone that a zonal disk without a pasted node affinity is in.
    zone: Option<String>,
    /// Whether a local volume without a pasted node affinity ties the pod to its node.
    is_pinned: bool,
    /// Whether every volume was pasted as YAML or JSON.
    pub is_certain: bool,
}

impl<'a> Mounts<'a> {
    /// Reads the node affinity of each volume, or infers it from the provisioner.
    pub(crate) fn new(cluster: &'a Cluster, pod: &Pod) -> Self {
        let is_ephemeral = pod.fields.keys().any(|it| it.starts_with("volumes.") && it.contains(".ephemeral."));
        let mut mounts = Self { affinities: Vec::new(), zone: None, is_pinned: false, is_certain: !is_ephemeral };
        let home = pod.node.as_ref().and_then(|it| cluster.nodes.get(it.value.as_str()));
        for claim in claims(cluster, pod) {
            let spec = claim.and_then(|it| bound_volume(cluster, it)).and_then(|it| cluster.graph.spec(&it.id));
            let kind = claim.map_or(Volume::OneNode, |it| of_claim(cluster, it));
            if let Some(spec) = spec.filter(|it| it.is_complete()) {
                let terms = spec.root.select("spec.nodeAffinity.required.nodeSelectorTerms.*");
                mounts.is_pinned |= kind == Volume::Local && !terms.is_empty() && home.is_none_or(|it| it.labels.is_empty());
                mounts.is_pinned |= terms.len() == 1 && terms.iter().all(|it| it.get("matchFields").is_some());
                mounts.affinities.extend((!terms.is_empty()).then_some(terms));
                continue;
            }
            mounts.is_certain = false;
            mounts.is_pinned |= kind == Volume::Local;
            if kind == Volume::Zonal {
                mounts.zone = home.and_then(|it| node_group::value(it, "zone"));
            }
        }
        mounts
    }

    /// Whether another node can use the volumes. A node whose labels are not shown passes.
    pub(crate) fn may_attach(&self, node: Option<&Node>) -> bool {
        let matches = |node: &Node| {
            let is_met = |term: &&Field| Selector::new(term).matches(&|key| node.labels.get(key).map(String::as_str));
            (self.zone.is_none() || node_group::value(node, "zone") == self.zone) && self.affinities.iter().all(|it| it.iter().any(is_met))
        };
        !self.is_pinned && node.filter(|it| !it.labels.is_empty()).is_none_or(matches)
    }
}

/// The most restrictive of a pod's volumes. A claim that is not in the paste is taken to be for one node, as most are.
pub(crate) fn volume(cluster: &Cluster, pod: &Pod) -> Volume {
    claims(cluster, pod).into_iter().map(|it| it.map_or(Volume::OneNode, |claim| of_claim(cluster, claim))).max().unwrap_or(Volume::None)
}

/// Whether the pod names a claim that is not in the paste.
pub(super) fn lacks_claim(cluster: &Cluster, pod: &Pod) -> bool {
    claims(cluster, pod).iter().any(Option::is_none)
}

/// The claims of a pod; `None` for one that is not in the paste.
fn claims<'a>(cluster: &'a Cluster, pod: &Pod) -> Vec<Option<&'a Other>> {
    let namespace = &pod.id.namespace;
    // A described claim lists the pods that use it, under `Mounted By` up to 1.19.
    let used_by = |it: &&Other| {
        let pods = it.text_at("summary.usedBy");
        it.id.namespace == *namespace && !pods.is_empty() && pods.split([',', ' ', '\n']).any(|name| name == pod.id.name)
    };
    let described = cluster.others_of(&Kind::PersistentVolumeClaim).filter(used_by).map(|it| it.id.name.clone());
    let claims = claims_of(cluster, pod).into_iter().chain(described);
    let of = |name| ObjectRef { kind: Kind::PersistentVolumeClaim, namespace: namespace.clone(), name };
    claims.map(|name| cluster.others.get(&of(name))).collect()
}

/// Whether the text lists the claims that this pod could have.
pub(crate) fn is_shown(cluster: &Cluster, pod: &Pod) -> bool {
    // A described claim lists its pods. If one claim was described, assume that all were.
    let described = |it: &Other| it.at("summary.usedBy").is_some();
    // A list of claims does not show their pods, except by the names that a StatefulSet gives them.
    let is_listed = cluster.scope.covering(&Kind::PersistentVolumeClaim, pod.id.namespace.as_deref()).is_some();
    let has_claims = || cluster.others_of(&Kind::PersistentVolumeClaim).any(|it| it.id.namespace == pod.id.namespace);
    !pod.containers.is_empty()
        || pod.component.as_ref().is_some_and(|it| it.role == Role::Dns)
        || cluster.others_of(&Kind::PersistentVolumeClaim).any(described)
        || is_listed && (!claims_of(cluster, pod).is_empty() || !has_claims())
}

fn bound_volume<'a>(cluster: &'a Cluster, claim: &Other) -> Option<&'a Other> {
    let name = claim.known_at("spec.volumeName")?;
    cluster.others.get(&ObjectRef::cluster_scoped(Kind::PersistentVolume, name.value.as_str()))
}

fn of_claim(cluster: &Cluster, claim: &Other) -> Volume {
    let volume = bound_volume(cluster, claim);
    let on_disk = |it: &Other| it.at("spec.local").or(it.at("spec.hostPath")).is_some();
    let class = storage_class(claim);
    let provisioner = class.and_then(|class| {
        // The default class is printed with `(default)` after its name.
        let of = cluster.others_of(&Kind::StorageClass).find(|it| it.id.name.split(' ').next() == Some(class))?;
        of.known_at("provisioner").map(|it| it.value.as_str())
    });
    let local = match provisioner {
        Some(it) => LOCAL.contains(&it),
        None => class.is_some_and(|it| it.contains("local") || it.contains("hostpath")),
    };
    if local || volume.is_some_and(on_disk) {
        return Volume::Local;
    }
    let modes = claim.known_at("spec.accessModes").map_or("", |it| it.value.as_str());
    if ["RWX", "ROX", "Many"].iter().any(|it| modes.contains(it)) {
        return Volume::Shared;
    }
    let driver = volume.and_then(|it| it.at("spec.csi.driver")).map(|it| it.value.as_str()).or(provisioner);
    let is_zonal = driver.map_or(matches!(class, Some("gp2" | "gp3")), |it| ZONAL.contains(&it));
    if is_zonal { Volume::Zonal } else { Volume::OneNode }
}
