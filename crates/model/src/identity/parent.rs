//! The object that created a pod: by its owner reference, else by the names in the text, else by the shape of its name.

use porthole_base::kind::Kind;
use porthole_base::strings::{MAX_PREFIX_LEN, has_random_end, split_last_part, without_generated, without_ordinal};

use crate::cluster::Cluster;
use crate::identity::{DIRECT_CONTROLLERS, WorkloadId, beside, scheduled_run};
use crate::object_ref::ObjectRef;
use crate::pod::Pod;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Parent<'a> {
    /// `None` if the name shows only that some controller generated it.
    pub kind: Option<Kind>,
    pub name: &'a str,
    pub known_by: KnownBy,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum KnownBy {
    Reference,
    /// A template hash or a scheduled minute in the pod's name, which only that controller writes.
    Suffix,
    /// The text shows a controller with the fitting name.
    Mention,
    Shape,
}

/// `None` for a bare pod.
pub fn parent_of<'a>(cluster: &'a Cluster, pod: &'a Pod) -> Option<Parent<'a>> {
    match &pod.owner {
        Some(owner) => Some(Parent { kind: Some(owner.value.kind.clone()), name: &owner.value.name, known_by: KnownBy::Reference }),
        None => parent_by_name(cluster, &pod.id),
    }
}

pub(super) fn parent_by_name<'a>(cluster: &'a Cluster, pod: &'a ObjectRef) -> Option<Parent<'a>> {
    let found = |kind, name, known_by| Some(Parent { kind: Some(kind), name, known_by });
    let is_shown = |kind: Kind, name: &str| is_mentioned(cluster, &beside(pod, kind, name));
    if let Some(set) = without_ordinal(&pod.name) {
        return found(Kind::StatefulSet, set, if is_shown(Kind::StatefulSet, set) { KnownBy::Mention } else { KnownBy::Shape });
    }
    if WorkloadId::of(pod).name() == pod.name {
        return None;
    }
    let stem = without_generated(&pod.name, true);
    if pod.name.len() > MAX_PREFIX_LEN && !has_random_end(&pod.name) {
        return Some(of_cut_name(cluster, pod, stem));
    }
    let (prefix, _) = pod.name.rsplit_once('-')?;
    if scheduled_run(prefix).is_some() && !is_shown(Kind::Deployment, stem) {
        return found(Kind::Job, prefix, KnownBy::Suffix);
    }
    if prefix != stem && !is_shown(Kind::Job, prefix) && !is_shown(Kind::DaemonSet, prefix) {
        return found(Kind::ReplicaSet, prefix, KnownBy::Suffix);
    }
    match DIRECT_CONTROLLERS.into_iter().find(|kind| is_shown(kind.clone(), prefix)) {
        Some(kind) => found(kind, prefix, KnownBy::Mention),
        None => Some(Parent { kind: None, name: stem, known_by: KnownBy::Shape }),
    }
}

/// Kubernetes cuts a long name before it adds the random characters. `stem` lacks those, and what was left of a hash.
fn of_cut_name<'a>(cluster: &'a Cluster, pod: &ObjectRef, stem: &'a str) -> Parent<'a> {
    let prefix = pod.name.get(..MAX_PREFIX_LEN).unwrap_or(stem);
    for kind in DIRECT_CONTROLLERS {
        let mut fitting = cluster.others_starting(&kind, pod.namespace.as_deref(), prefix);
        if let (Some(only), None) = (fitting.next(), fitting.next()) {
            return Parent { kind: Some(only.id.kind.clone()), name: &only.id.name, known_by: KnownBy::Mention };
        }
    }
    if stem == prefix {
        return Parent { kind: None, name: stem, known_by: KnownBy::Shape };
    }
    Parent { kind: Some(Kind::Deployment), name: stem, known_by: KnownBy::Suffix }
}

/// Whether two pods evidently have the same parent, so that it need be found only once.
pub(super) fn are_siblings(one: &Pod, other: &Pod) -> bool {
    if let Some((own, its)) = one.owner.as_ref().zip(other.owner.as_ref()) {
        return own.value == its.value && own.value.kind != Kind::Node;
    }
    let [own, its] = [one, other].map(|pod| {
        let (prefix, _) = split_last_part(&pod.id.name)?;
        (pod.owner.is_none() && has_random_end(&pod.id.name)).then_some(prefix)
    });
    own.is_some() && own == its
}

fn is_mentioned(cluster: &Cluster, id: &ObjectRef) -> bool {
    cluster.others.contains_key(id) || cluster.events_about(id).next().is_some() || cluster.logs_about(id).next().is_some()
}
