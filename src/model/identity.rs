//! Who is who: the workload of a pod, the backends of a Service, the node of a host, and the providers of DNS and storage.
//!
//! An answer is proved by a reference or guessed from a name. Equal names of different kinds mean nothing.

mod backends;
mod hosts;
mod providers;

pub(crate) use self::backends::{Backends, backends, serves};
pub(crate) use self::hosts::{is_same_host, node_of_host};
pub(crate) use self::providers::{DriverPart, driver_part, is_dns_service, role_of};
use crate::base::kind::Kind;
use crate::base::strings::MAX_PREFIX_LEN;
use crate::base::strings::{without_generated, without_minute, without_ordinal};
use crate::model::cluster::Cluster;
use crate::model::object_ref::ObjectRef;
use crate::model::pod::Pod;
use crate::model::query::workload::makes_equal;

/// The kinds whose pods have the name of their controller and five random characters.
const DIRECT_CONTROLLERS: [Kind; 5] = [Kind::DaemonSet, Kind::Job, Kind::ReplicaSet, Kind::ReplicationController, Kind::Deployment];

/// How an answer is known. A guess never supports "certain".
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Basis {
    Guessed,
    Proved,
}

/// What an object is a part of: the workload of a pod or revision, the Service of endpoints, or else the object itself.
pub(crate) fn whole_of(cluster: &Cluster, id: &ObjectRef) -> ObjectRef {
    identify(cluster, id).0
}

/// [`whole_of`], and how it is known.
pub(crate) fn identify(cluster: &Cluster, id: &ObjectRef) -> (ObjectRef, Basis) {
    let without_hash = without_generated(&id.name, false);
    let whole = match id.kind {
        Kind::Pod => return workload_of_pod(cluster, id),
        Kind::ReplicaSet if without_hash != id.name => beside(id, Kind::Deployment, without_hash),
        Kind::Job if let Some(cron_job) = without_minute(&id.name) => beside(id, Kind::CronJob, cron_job),
        Kind::Endpoints => beside(id, Kind::Service, &id.name),
        Kind::EndpointSlice if let Some(slice) = cluster.others.get(id) => slice.service_behind(),
        _ => id.clone(),
    };
    (whole, Basis::Proved)
}

fn workload_of_pod(cluster: &Cluster, id: &ObjectRef) -> (ObjectRef, Basis) {
    if let Some(pod) = cluster.pods.get(id)
        && let Some(owner) = &pod.owner
    {
        return match controller(pod) {
            Some(workload) if makes_equal(&owner.value) => identify(cluster, &workload),
            _ => (id.clone(), Basis::Proved),
        };
    }
    if let Some(set) = without_ordinal(&id.name).map(|name| beside(id, Kind::StatefulSet, name))
        && is_mentioned(cluster, &set)
    {
        return (set, Basis::Guessed);
    }
    let stem = without_generated(&id.name, true);
    if stem == id.name {
        return (id.clone(), Basis::Proved);
    }
    if stem.len() == MAX_PREFIX_LEN {
        let mut cut = [Kind::Deployment, Kind::DaemonSet, Kind::Job]
            .into_iter()
            .flat_map(|kind| cluster.others_starting(&kind, id.namespace.as_deref(), stem));
        if let (Some(only), None) = (cut.next(), cut.next()) {
            return (whole_of(cluster, &only.id), Basis::Guessed);
        }
    }
    // A template hash or a scheduled minute is written by the controller, so such a name is a reference.
    let parent = id.name.rsplit_once('-').map_or(stem, |(parent, _)| parent);
    if let Some(cron_job) = without_minute(parent).filter(|_| !is_mentioned(cluster, &beside(id, Kind::Deployment, stem))) {
        return (beside(id, Kind::CronJob, cron_job), Basis::Proved);
    }
    let mentioned = DIRECT_CONTROLLERS.into_iter().map(|kind| beside(id, kind, parent)).find(|owner| is_mentioned(cluster, owner));
    match mentioned {
        Some(owner) if parent == stem || owner.kind != Kind::ReplicaSet => (whole_of(cluster, &owner), Basis::Guessed),
        _ if parent != stem => (beside(id, Kind::Deployment, stem), Basis::Proved),
        _ => (beside(id, Kind::Pod, stem), Basis::Guessed),
    }
}

/// The controller of a pod: the Deployment instead of its ReplicaSet, and none for a static pod.
pub(super) fn controller(pod: &Pod) -> Option<ObjectRef> {
    let owner = &pod.owner.as_ref()?.value;
    let hash = pod.labels.get("pod-template-hash").map(|hash| format!("-{hash}"));
    let deployment = hash.and_then(|hash| owner.name.strip_suffix(&hash)).unwrap_or_else(|| owner.workload().1);
    match owner.kind {
        Kind::Node => None,
        Kind::ReplicaSet if deployment != owner.name => {
            Some(ObjectRef { kind: Kind::Deployment, namespace: pod.id.namespace.clone(), name: deployment.to_owned() })
        }
        _ => Some(ObjectRef { namespace: pod.id.namespace.clone(), ..owner.clone() }),
    }
}

/// Whether objects of this kind are pods or create them.
pub(crate) fn runs_pods(kind: &Kind) -> bool {
    matches!(kind, Kind::Pod | Kind::StatefulSet | Kind::CronJob) || DIRECT_CONTROLLERS.contains(kind)
}

fn is_mentioned(cluster: &Cluster, id: &ObjectRef) -> bool {
    cluster.others.contains_key(id) || cluster.events_about(id).next().is_some() || cluster.logs_about(id).next().is_some()
}

/// An object in the same namespace.
fn beside(id: &ObjectRef, kind: Kind, name: &str) -> ObjectRef {
    ObjectRef { kind, namespace: id.namespace.clone(), name: name.to_owned() }
}
