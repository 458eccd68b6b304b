//! Assigns pods and listed objects to workloads, by namespace, in one pass over the pods.

use std::collections::{BTreeMap, BTreeSet};

use porthole_base::kind::Kind;
use porthole_model::cluster::Other;
use porthole_model::identity::are_siblings;
use porthole_model::object_ref::ObjectRef;
use porthole_model::pod::Pod;

use crate::health::Ranked;
use crate::objects::object_ref;
use crate::scene::Drawn;
use crate::workloads::alike;
use crate::workloads::owner::{Place, of_object, place_of};

/// A workload before layout.
#[derive(Debug)]
pub(crate) struct Draft<'a> {
    /// Its kind and name, and how it is known.
    pub place: Place,
    /// The object itself, if the text shows it.
    pub listed: Option<&'a Other>,
    /// Pods that it owns directly.
    pub direct: Vec<&'a Pod>,
    /// Pods grouped by the ReplicaSet or Job between them and the workload.
    pub sets: BTreeMap<(Kind, String), Between<'a>>,
}

/// A ReplicaSet or Job.
#[derive(Debug, Default)]
pub(crate) struct Between<'a> {
    /// The object itself, if the text shows it.
    pub listed: Option<&'a Other>,
    /// Its pods.
    pub pods: Vec<&'a Pod>,
}

/// The workloads of a namespace, sorted by kind, then by name.
pub(crate) type Drafts<'a> = BTreeMap<(u8, String, Option<Kind>), Draft<'a>>;

/// One namespace at a time, so that its pods are still in the processor's cache when the caller reads them.
pub(crate) fn gather_each<'a>(report: &'a Ranked<'a>) -> impl Iterator<Item = (&'a str, Drafts<'a>)> {
    let names: BTreeSet<&str> = report.cluster.namespaces().into_iter().chain([""]).collect();
    names.into_iter().map(|name| (name, gather_in(report, name))).filter(|(_, drafts)| !drafts.is_empty())
}

/// The workloads of one namespace; its name is empty if it is unknown.
pub(crate) fn gather_in<'a>(report: &'a Ranked<'a>, namespace: &str) -> Drafts<'a> {
    let cluster = &report.cluster;
    let by_namespace = |id: &ObjectRef| id.namespace.as_deref().unwrap_or_default().cmp(namespace);
    let mut drafts = Drafts::new();
    let pods: Vec<&Pod> = cluster.pods.part(&by_namespace).map(|(_, pod)| pod).collect();
    for same in pods.chunk_by(|one, other| are_siblings(one, other)) {
        let Some(first) = same.first() else { continue };
        let (namespace, place) = (first.id.namespace.as_deref(), place_of(report, first));
        let between = place.between.clone();
        let draft = slot(report, &mut drafts, namespace, place);
        let of_set = same.iter().copied();
        match between {
            Some(key) => between_slot(report, draft, namespace, key).pods.extend(of_set),
            None => draft.direct.extend(of_set),
        }
    }
    for kind in
        [Kind::Deployment, Kind::StatefulSet, Kind::DaemonSet, Kind::CronJob, Kind::ReplicationController, Kind::Job, Kind::ReplicaSet]
    {
        for (_, it) in cluster.others.part(&|id| id.kind.cmp(&kind).then_with(|| by_namespace(id))) {
            // An old ReplicaSet without replicas is irrelevant.
            let idle = kind == Kind::ReplicaSet && it.replicas().is_none_or(|it| it.wanted == 0);
            if idle {
                continue;
            }
            let namespace = it.id.namespace.as_deref();
            let place = of_object(report, namespace, &kind, &it.id.name, Drawn::Seen);
            let between = place.between.clone();
            let draft = slot(report, &mut drafts, namespace, place);
            if let Some(key) = between {
                between_slot(report, draft, namespace, key);
            }
        }
    }
    for server in cluster.graph.operators.servers.iter().filter(|id| by_namespace(id).is_eq()) {
        let place = Place { kind: Some(server.kind.clone()), name: server.name.clone(), presence: Drawn::Seen, between: None };
        slot(report, &mut drafts, server.namespace.as_deref(), place);
    }
    alike::join(drafts)
}

fn slot<'a, 'b>(report: &'a Ranked<'a>, drafts: &'b mut Drafts<'a>, namespace: Option<&'a str>, place: Place) -> &'b mut Draft<'a> {
    let key = (rank(place.kind.as_ref()), place.name.clone(), place.kind.clone());
    drafts.entry(key).or_insert_with(|| {
        let listed = place.kind.clone().and_then(|kind| report.cluster.others.get(&object_ref(kind, namespace, &place.name)));
        Draft { place, listed, direct: Vec::new(), sets: BTreeMap::new() }
    })
}

fn between_slot<'a, 'b>(
    report: &'a Ranked<'a>,
    draft: &'b mut Draft<'a>,
    namespace: Option<&str>,
    key: (Kind, String),
) -> &'b mut Between<'a> {
    let listed = report.cluster.others.get(&object_ref(key.0.clone(), namespace, &key.1));
    draft.sets.entry(key).or_insert_with(|| Between { listed, pods: Vec::new() })
}

/// The order of kinds in a namespace: long-running workloads first, then jobs.
pub(crate) const fn rank(kind: Option<&Kind>) -> u8 {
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
