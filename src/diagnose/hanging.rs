//! Pods that are being deleted and do not go: since when, and whether they hang together.

use std::collections::{BTreeMap, BTreeSet};

use crate::base::i18n::Phrase;
use crate::base::kind::Kind;
use crate::base::span::Span;
use crate::base::time::parse_age;
use crate::diagnose::finding::Finding;
use crate::model::cluster::Cluster;
use crate::model::pod::Pod;
use crate::model::query::pods::{on_lost_node, pod_line, pod_names, pod_status};
use crate::model::query::workload::{workload_name, youngest_sibling};
use crate::phrase;

/// Well above the usual grace period (30 s); longer ones are rare.
const LONG_SECS: i64 = 300;
/// Containers that restarted this close to each other did so with their node.
const REBOOT_SECS: i64 = 600;
/// This many are no coincidence.
const MIN_REBOOTED_PODS: usize = 3;
/// Pods of this many workloads do not hang together by chance. A rollout or a deletion is of one.
const MIN_WORKLOADS: usize = 3;
/// No node holds more pods: what is deleted in such numbers was meant to be.
const MAX_PODS: usize = 500;
/// kubectl prints older ages in hours: then nothing tells that they are of one minute.
const EXACT_SECS: i64 = 8 * 3600;

/// The pods that are being deleted, but for those whose node is known to be lost.
pub fn leaving(cluster: &Cluster) -> impl Iterator<Item = &Pod> {
    cluster.noteworthy_pods().filter(|pod| pod_status(pod).starts_with("Terminating") && !on_lost_node(cluster, pod))
}

/// The least time that the deletion of a pod has taken so far, and the line that shows it; `None` if that is not long.
pub fn since(cluster: &Cluster, pod: &Pod) -> Option<(i64, Span)> {
    dated(cluster, pod).or_else(|| left_behind(cluster, pod).filter(|(secs, _)| *secs >= LONG_SECS))
}

/// The same, where the text tells when it was deleted.
fn dated(cluster: &Cluster, pod: &Pod) -> Option<(i64, Span)> {
    // describe prints `Terminating (lasts 5m)`.
    let lasts = pod_status(pod).split_once("(lasts ").and_then(|(_, rest)| parse_age(rest.trim_end_matches(')')));
    // The stamp of an object is the end of its grace period.
    let past = pod.deleted.as_ref().zip(cluster.now.as_ref()).map(|(end, now)| (now.value.0 - end.value.0, end.span));
    // The replacement was created at once: the youngest sibling is no older than the deletion.
    let youngest = youngest_sibling(cluster, pod).and_then(|it| Some((it.age_secs.as_ref()?.value, pod_line(it))));
    [lasts.map(|it| (it, pod_line(pod))), past, youngest].into_iter().flatten().find(|(secs, _)| *secs >= LONG_SECS)
}

/// Whether all running pods beside it restarted together, with the node or the cluster, and it did not: then its deletion is older.
fn left_behind(cluster: &Cluster, pod: &Pod) -> Option<(i64, Span)> {
    let ago = |it: &Pod| it.restarts.as_ref().and_then(|restarts| restarts.value.last_ago_secs);
    let beside: Vec<&Pod> = match &pod.node {
        Some(node) => cluster.pods_on(&node.value).collect(),
        None => cluster.pods.values().collect(),
    };
    let running = || beside.iter().copied().filter(|it| pod_status(it) == "Running");
    let last = running().filter_map(ago).min()?;
    let all = running().count() >= MIN_REBOOTED_PODS && running().all(|it| ago(it).is_some_and(|secs| secs - last <= REBOOT_SECS));
    let older = pod.age_secs.as_ref().is_some_and(|it| it.value > last + REBOOT_SECS);
    let stopped = pod.is_ready() == Some(false) && ago(pod).is_none();
    (all && older && stopped).then(|| Some((last, pod_line(running().next()?))))?
}

/// Pods of several workloads that have been stuck since the same minute.
pub struct Together<'a> {
    /// The pods, in order.
    pub pods: Vec<&'a Pod>,
    /// How many workloads they are of.
    pub workloads: usize,
    /// Whether they are of several namespaces: then no one deleted them by hand.
    pub apart: bool,
    /// How long, and the line that shows it.
    pub since: (i64, Span),
    /// The node that all of them are on, where the text tells.
    pub node: Option<&'a str>,
}

/// The pods that hang together; `None` where nothing ties them to each other, or their nodes differ.
pub fn together(cluster: &Cluster) -> Option<Together<'_>> {
    let leaving: Vec<&Pod> = leaving(cluster).take(MAX_PODS + 1).collect();
    if leaving.len() < MIN_WORKLOADS || leaving.len() > MAX_PODS {
        return None;
    }
    let dated: Vec<(&Pod, Option<(i64, Span)>)> = leaving.into_iter().map(|pod| (pod, dated(cluster, pod))).collect();
    // The workloads by minute; each counts for the next one as well, since ages are rounded.
    let mut by_minute: BTreeMap<i64, BTreeSet<(Option<&str>, &str)>> = BTreeMap::new();
    for (pod, secs) in dated.iter().filter_map(|(pod, since)| Some((*pod, (*since)?.0))).filter(|(_, secs)| *secs < EXACT_SECS) {
        for minute in [secs / 60, secs / 60 + 1] {
            by_minute.entry(minute).or_default().insert((pod.id.namespace.as_deref(), workload_name(pod)));
        }
    }
    let (minute, workloads) = by_minute.iter().map(|(minute, of)| (*minute, of.len())).max_by_key(|(minute, count)| (*count, *minute))?;
    if workloads < MIN_WORKLOADS {
        return None;
    }
    let near = |secs: i64| (minute - 1..=minute).contains(&(secs / 60));
    // Of those without a replacement, as a StatefulSet leaves them, the text does not tell since when.
    let same = |(pod, since): &&(&Pod, Option<(i64, Span)>)| match since {
        Some((secs, _)) => near(*secs),
        None => youngest_sibling(cluster, pod).is_none(),
    };
    let pods: Vec<&Pod> = dated.iter().filter(same).map(|(pod, _)| *pod).collect();
    let since = dated.iter().filter_map(|(_, since)| *since).find(|(secs, _)| near(*secs))?;
    let nodes: BTreeSet<_> = pods.iter().filter_map(|pod| pod.node.as_ref()).map(|it| it.value.as_str()).collect();
    let node = nodes.first().copied().filter(|_| pods.iter().all(|pod| pod.node.is_some()));
    // With every node in sight and Ready, none was lost.
    let all_ready = !cluster.nodes.is_empty() && cluster.nodes.values().all(|it| it.is_ready() == Some(true));
    if nodes.len() > 1 || node.is_none() && all_ready {
        return None;
    }
    let apart = pods.iter().map(|pod| pod.id.namespace.as_deref()).collect::<BTreeSet<_>>().len() > 1;
    Some(Together { pods, workloads, apart, since, node })
}

/// Whether a `StatefulSet` owns the pod: by its owner, else by the ordinal at the end of its name.
pub fn of_stateful_set(pod: &Pod) -> bool {
    match &pod.owner {
        Some(owner) => owner.value.kind == Kind::StatefulSet,
        None => pod.id.name.rsplit_once('-').is_some_and(|(_, last)| last.len() < 4 && last.chars().all(|it| it.is_ascii_digit())),
    }
}

/// The pods of lost nodes that nothing replaces, in words: they are hit the hardest. Where the text does not tell the node, those that
/// hang together count.
pub fn unreplaced(cluster: &Cluster, members: &[&Finding]) -> Option<Phrase> {
    let nodes: BTreeSet<_> = members.iter().flat_map(|it| it.objects()).filter(|it| it.kind == Kind::Node).map(|it| it.name.as_str()).collect();
    let on_them = nodes.iter().flat_map(|node| cluster.pods_on(node)).filter(|pod| on_lost_node(cluster, pod));
    let together = members.iter().filter(|it| it.rule == "pods-hang-together").flat_map(|it| it.objects());
    let together = together.filter_map(|id| cluster.pods.get(id)).filter(|pod| pod.node.is_none());
    let hangs = |pod: &&Pod| pod_status(pod).starts_with("Terminating") && of_stateful_set(pod);
    let left: Vec<&Pod> = on_them.chain(together).filter(hangs).collect();
    (!left.is_empty()).then(|| {
        phrase!(
            "Kubernetes will not replace {which} until the node recovers or is deleted.",
            "{which}：节点恢复或被删除之前，不会有替代的 Pod。",
            which = pod_names(&left)
        )
    })
}

/// The only node that is not Ready explains pods that hang together.
pub fn lost_with(cluster: &Cluster, cause: &Finding, _: &Finding) -> Option<Phrase> {
    let mut lost = cluster.nodes.values().filter(|it| it.is_ready() == Some(false));
    let only = lost.next().filter(|_| lost.next().is_none())?;
    (cause.subject == only.id).then(|| {
        phrase!(
            "the pods got stuck within the same minute, and {node} is the only node that is not Ready",
            "它们从同一分钟起停滞，而未就绪的节点只有 {node}",
            node = only.id.name
        )
    })
}

/// A pod that hangs holds the volume that another one waits for.
pub fn holds(_: &Cluster, cause: &Finding, effect: &Finding) -> Option<Phrase> {
    let holder = cause.objects().any(|id| effect.subject != *id && effect.also.contains(id));
    holder.then(|| phrase!("the pod holds the volume until it is removed", "Pod 被删除之前会一直占用该卷"))
}
