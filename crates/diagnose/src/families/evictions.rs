//! Pods that a node evicted together.

use std::collections::{BTreeMap, BTreeSet};

use porthole_base::span::Span;
use porthole_model::node::Node;
use porthole_model::pod::Pod;
use porthole_model::query::pods::{pod_line, pod_status};
use porthole_model::query::workload::{workload_of, youngest_sibling};

use crate::read::Input;
use crate::read::recency::newest_event;
use crate::read::standing::is_old;

/// Evictions within this time have the same cause: the kubelet evicts one pod at a time and checks again.
const WAVE_SECS: i64 = 600;

/// Pods that a node evicted together.
pub(crate) struct Wave<'a> {
    pub node: &'a str,
    /// One pod of each workload, how long ago it was evicted, and the line that shows it.
    pub pods: Vec<(&'a Pod, i64, Span)>,
}

/// The namespace and name of each workload in a wave of evictions.
pub(crate) fn evicted_workloads<'a>(input: &'a Input<'_>) -> BTreeSet<(Option<&'a str>, String)> {
    waves(input).iter().flat_map(|it| &it.pods).map(|(pod, ..)| (pod.id.namespace.as_deref(), workload_of(pod))).collect()
}

/// The recent waves without a known kind of pressure.
pub(crate) fn waves<'a>(input: &'a Input<'_>) -> Vec<Wave<'a>> {
    let mut by_node: BTreeMap<&str, Vec<(&Pod, i64, Span)>> = BTreeMap::new();
    let mut seen: BTreeSet<(Option<&str>, String)> = BTreeSet::new();
    for pod in input.noteworthy_pods().filter(|pod| pod_status(pod) == "Evicted") {
        let Some(node) = pod.node.as_ref().filter(|node| !names_pressure(input, &node.value)) else { continue };
        // A ReplicaSet may have many evicted pods. One is enough.
        if seen.insert((pod.id.namespace.as_deref(), workload_of(pod)))
            && let Some((ago, line)) = evicted_ago(input, pod)
        {
            by_node.entry(node.value.as_str()).or_default().push((pod, ago, line));
        }
    }
    let waves = by_node.into_iter().filter_map(|(node, mut pods)| {
        let last = pods.iter().map(|(_, ago, _)| *ago).min().filter(|ago| !is_old(*ago))?;
        pods.retain(|(_, ago, _)| ago - last <= WAVE_SECS);
        (pods.len() > 1).then_some(Wave { node, pods })
    });
    waves.collect()
}

/// Whether conditions or a kubelet log name the pressure. Other rules report that.
fn names_pressure(input: &Input<'_>, node: &str) -> bool {
    input.nodes.get(node).is_some_and(Node::has_pressure) || input.logs().any(|it| it.signature.ends_with("-pressure"))
}

/// How long ago it was evicted, by its event, else by the age of its replacement.
fn evicted_ago(input: &Input<'_>, pod: &Pod) -> Option<(i64, Span)> {
    let event = newest_event(input.events_of(pod).filter(|it| it.reason == "Evicted")).and_then(|it| Some((it.age_secs?, it.span)));
    event.or_else(|| youngest_sibling(input, pod).and_then(|it| Some((it.age_secs.as_ref()?.value, pod_line(it)))))
}
