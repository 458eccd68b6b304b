//! Assigns pods and listed objects to their [`Owner`], in one pass over the pods of a namespace.

mod alike;

use std::collections::{BTreeMap, BTreeSet};

use porthole_base::kind::Kind;
use porthole_base::strings::MAX_PREFIX_LEN;

use crate::cluster::{Cluster, Other};
use crate::identity::{Basis, Owner, are_siblings, without_ids};
use crate::object_ref::ObjectRef;
use crate::pod::Pod;

const WORKLOAD_KINDS: [Kind; 7] =
    [Kind::Deployment, Kind::StatefulSet, Kind::DaemonSet, Kind::CronJob, Kind::ReplicationController, Kind::Job, Kind::ReplicaSet];

/// A workload with its pods.
#[derive(Debug)]
pub struct Workload<'a> {
    pub owner: Owner,
    /// The object itself, if the text shows it.
    pub listed: Option<&'a Other>,
    /// Pods that it owns directly.
    pub direct: Vec<&'a Pod>,
    /// Pods grouped by the ReplicaSet or Job between them and the workload.
    pub sets: BTreeMap<(Kind, String), PodSet<'a>>,
}

/// A ReplicaSet or Job.
#[derive(Debug, Default)]
pub struct PodSet<'a> {
    /// The object itself, if the text shows it.
    pub listed: Option<&'a Other>,
    pub pods: Vec<&'a Pod>,
}

/// The workloads of a namespace, sorted by kind, then by name.
pub type Workloads<'a> = BTreeMap<(u8, String, Option<Kind>), Workload<'a>>;

/// One namespace at a time, so that its pods are still in the processor's cache when the caller reads them.
pub fn workloads_by_namespace(cluster: &Cluster) -> impl Iterator<Item = (&str, Workloads<'_>)> {
    let names: BTreeSet<&str> = cluster.namespaces().into_iter().chain([""]).collect();
    names.into_iter().map(|name| (name, workloads_in(cluster, name))).filter(|(_, workloads)| !workloads.is_empty())
}

/// The workloads of one namespace; its name is empty if it is unknown.
pub fn workloads_in<'a>(cluster: &'a Cluster, namespace: &str) -> Workloads<'a> {
    let by_namespace = |id: &ObjectRef| id.namespace.as_deref().unwrap_or_default().cmp(namespace);
    let mut workloads = Workloads::new();
    let pods: Vec<&Pod> = cluster.pods.part(&by_namespace).map(|(_, pod)| pod).collect();
    for siblings in pods.chunk_by(|one, other| are_siblings(one, other)) {
        if let Some(first) = siblings.first() {
            add(cluster, &mut workloads, first.id.namespace.as_deref(), Owner::of_pod(cluster, first), siblings);
        }
    }
    for kind in WORKLOAD_KINDS {
        for (id, object) in cluster.others.part(&|id| id.kind.cmp(&kind).then_with(|| by_namespace(id))) {
            let is_old_revision = kind == Kind::ReplicaSet && object.replicas().is_none_or(|replicas| replicas.wanted == 0);
            if !is_old_revision {
                add(cluster, &mut workloads, id.namespace.as_deref(), Owner::of_object(cluster, id, Basis::Proved), &[]);
            }
        }
    }
    for server in cluster.graph.operators.servers.iter().filter(|id| by_namespace(id).is_eq()) {
        add(cluster, &mut workloads, server.namespace.as_deref(), Owner::new(Some(server.kind.clone()), &server.name, Basis::Proved), &[]);
    }
    alike::join(workloads)
}

/// The pods of a workload, ReplicaSet or Job, as [`workloads_in`] groups them.
pub fn owned_pods<'a>(cluster: &'a Cluster, id: &ObjectRef) -> Vec<&'a Pod> {
    let namespace = id.namespace.as_deref();
    let start = id.name.split('*').next().unwrap_or_default();
    let candidates: Vec<&Pod> = cluster.pods_starting(namespace, start.get(..MAX_PREFIX_LEN).unwrap_or(start)).collect();
    let mut pods = Vec::new();
    for siblings in candidates.chunk_by(|one, other| are_siblings(one, other)) {
        let Some(owner) = siblings.first().map(|first| Owner::of_pod(cluster, first)) else { continue };
        let is_between = owner.between.as_ref().is_some_and(|(kind, name)| *kind == id.kind && *name == id.name);
        let fits_pattern = id.name.contains('*') && without_ids(&owner.name).as_ref() == Some(&id.name);
        if is_between || fits_pattern || owner.id(namespace) == *id {
            pods.extend(siblings);
        }
    }
    pods
}

fn add<'a>(cluster: &'a Cluster, workloads: &mut Workloads<'a>, namespace: Option<&str>, mut owner: Owner, pods: &[&'a Pod]) {
    let between = owner.between.take();
    let key = (rank(owner.kind.as_ref()), owner.name.clone(), owner.kind.clone());
    let workload = workloads.entry(key).or_insert_with(|| {
        let listed = cluster.others.get(&owner.id(namespace));
        Workload { owner, listed, direct: Vec::new(), sets: BTreeMap::new() }
    });
    match between {
        None => workload.direct.extend(pods),
        Some((kind, name)) => {
            let id = ObjectRef { kind, namespace: namespace.map(str::to_owned), name };
            let listed = cluster.others.get(&id);
            workload.sets.entry((id.kind, id.name)).or_insert_with(|| PodSet { listed, pods: Vec::new() }).pods.extend(pods);
        }
    }
}

/// The order of kinds in a namespace: long-running workloads first, then jobs.
const fn rank(kind: Option<&Kind>) -> u8 {
    match kind {
        Some(Kind::Deployment) => 0,
        Some(Kind::StatefulSet) => 1,
        Some(Kind::DaemonSet) => 2,
        Some(Kind::CronJob) => 3,
        Some(Kind::Job) => 4,
        Some(Kind::Node) => 5,
        Some(Kind::Pod) => 8,
        Some(_) => 6,
        None => 7,
    }
}
