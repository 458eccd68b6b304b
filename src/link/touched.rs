//! Selects the pods that a link must keep for its incidents to read the same.

use std::collections::{BTreeMap, BTreeSet};

use crate::base::kind::Kind;
use crate::base::order::{self, Set};
use crate::diagnose::render::impact::{Statement, Topic};
use crate::explain::incident::{Group, Item};
use crate::ingest::link_format::Payload;
use crate::link::excerpt::cut::{LeftOut, cut};
use crate::model::cluster::Cluster;
use crate::model::object_ref::ObjectRef;
use crate::model::pod::Pod;
use crate::model::query::workload::{workload_name, youngest_sibling};
use crate::report::Report;

/// Number of ready pods kept for each affected workload. With only one, the workload would be reported as at risk.
const READY_PODS_KEPT: usize = 2;

/// Which pods are kept in addition to those directly involved in an incident.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Context {
    /// None.
    Nothing,
    /// All pods of workloads that lost several. Otherwise such a workload would appear to be down.
    Several,
    /// All pods of workloads whose ready count the impact mentions.
    Counted,
    /// All pods of every workload that lost one.
    Workloads,
    /// Also all `kube-system` pods, because a missing one may be the fault.
    System,
}

/// Candidate payloads that keep different amounts of context. `pictures` and `statements` have one entry per incident.
pub(super) fn candidates(
    report: &Report,
    pictures: &[Vec<Group>],
    statements: &[Vec<Statement>],
    all: &Payload,
) -> impl Iterator<Item = Payload> {
    let levels = [Context::Nothing, Context::Several, Context::Counted, Context::Workloads, Context::System];
    let mut distinct = Vec::from(levels.map(|context| left_out(report, pictures, statements, context)));
    distinct.dedup();
    distinct.into_iter().map(move |left_out| Payload { notes: all.notes.clone(), texts: cut(&all.texts, &left_out) })
}

fn left_out<'a>(report: &'a Report, pictures: &[Vec<Group>], statements: &[Vec<Statement>], context: Context) -> LeftOut<'a> {
    let (cluster, diagnosis) = (&report.cluster, &report.diagnosis);
    let mut objects: Vec<&ObjectRef> = Vec::new();
    let mut workloads: BTreeSet<String> = BTreeSet::new();
    pictures.iter().flatten().for_each(|it| shown(&it.items, &mut objects));
    for incident in &diagnosis.incidents {
        objects.extend(incident.findings().filter_map(|at| diagnosis.findings.get(at)).flat_map(|it| it.objects()));
    }
    for statement in statements.iter().flatten().filter(|_| context >= Context::Counted) {
        if let Topic::Workload { name } = &statement.topic {
            workloads.insert(name.clone());
        }
    }
    let nodes: BTreeSet<&str> = objects.iter().filter(|it| it.kind == Kind::Node).map(|it| it.name.as_str()).collect();
    let objects: BTreeSet<&ObjectRef> = objects.into_iter().collect();
    let near = cluster.pods.values().filter(|pod| {
        let on = pod.node.as_ref().is_some_and(|it| nodes.contains(it.value.as_str()));
        // Findings count the unhealthy pods and name some of them.
        on || pod.is_well() == Some(false) || objects.contains(&pod.id) || pod.component.as_ref().is_some_and(|it| it.role.is_core())
    });
    let path = |pod: &Pod| ObjectRef::path(pod.id.namespace.as_deref(), workload_name(pod));
    let mut once: BTreeSet<String> = BTreeSet::new();
    for pod in near.clone() {
        let again = !once.insert(path(pod));
        if context >= Context::Workloads || again && context == Context::Several {
            workloads.insert(path(pod));
        }
    }
    let others = cluster.pods.values().filter(|pod| workloads.contains(&path(pod)));
    // The age of its replacement shows when a pod was lost.
    let instead = near.clone().filter_map(|pod| youngest_sibling(cluster, pod));
    let mut touched: BTreeSet<&ObjectRef> = near.clone().chain(others).chain(instead).map(|pod| &pod.id).collect();
    // Without a few ready pods, a workload that lost one would seem to be down, which changes the order of the incidents.
    let mut kept: BTreeMap<String, usize> = BTreeMap::new();
    for pod in cluster.pods.values().filter(|pod| context >= Context::Counted && pod.is_ready() == Some(true)) {
        let workload = path(pod);
        if once.contains(&workload) && !touched.contains(&pod.id) {
            let count = kept.entry(workload).or_default();
            if *count < READY_PODS_KEPT {
                *count += 1;
                touched.insert(&pod.id);
            }
        }
    }
    let names: BTreeSet<&str> = touched.iter().map(|it| it.name.as_str()).collect();
    LeftOut {
        pods: order::set(cluster.pods.keys().map(|it| it.name.as_str()).filter(|it| !names.contains(it))),
        others: others_left_out(cluster, touched.iter().chain(&objects).copied()),
        whole_system: context == Context::System,
    }
}

/// Other namespaced objects whose names are unrelated to the kept ones. `shop/web` is related to `shop/web-5d4f-x7k2p`, and
/// `shop/web-k8x2p` to `shop/web`.
fn others_left_out<'a, 'b>(cluster: &'a Cluster, touched: impl Iterator<Item = &'b ObjectRef>) -> Set<(&'a str, &'a str)> {
    let related: BTreeSet<(&str, &str)> =
        touched.filter_map(path).flat_map(|(namespace, name)| names(name).map(move |it| (namespace, it))).collect();
    let others = cluster.others.keys().filter_map(path);
    order::set(others.filter(|(namespace, name)| !names(name).take(2).any(|it| related.contains(&(*namespace, it)))))
}

fn path(id: &ObjectRef) -> Option<(&str, &str)> {
    Some((id.namespace.as_deref()?, id.name.as_str()))
}

/// `web-5d4f-x7k2p`, `web-5d4f`, `web`.
fn names(name: &str) -> impl Iterator<Item = &str> {
    std::iter::successors(Some(name), |it| Some(it.rsplit_once('-')?.0))
}

/// Collects the objects in an incident's picture, except nodes without nested items.
fn shown<'a>(items: &'a [Item], into: &mut Vec<&'a ObjectRef>) {
    for item in items {
        into.extend(item.about.iter().filter(|it| it.kind != Kind::Node || !item.then.is_empty()));
        shown(&item.then, into);
    }
}
