//! Pods of several workloads on one node restarted together: the node or its runtime was restarted.

use std::collections::BTreeSet;

use crate::base::time::age;
use crate::diagnose::prelude::*;
use crate::diagnose::texts::rules_restarts_synchronised as texts;
use crate::model::query::pods::{pod_line, pod_status};
use crate::model::query::workload::workload_of;

pub(super) const RULE: Rule = Rule {
    summary: texts::summary(),
    needs: "kubectl get pods -A -o wide",
    depth: Depth::State,
    check: |input| input.on_node.keys().filter_map(|node| finding(input, node)).collect(),
    ..Rule::DEFAULT
};

/// After a reboot the containers come up within some minutes; ages are rounded to minutes.
const WINDOW_SECS: i64 = 180;
/// This many workloads do not restart together by chance.
const MIN_WORKLOADS: usize = 4;

/// The kubelet starts, and reports the reboot, some time before or after its pods.
const REBOOT_SECS: i64 = 600;

/// Seconds since the last restart of a running pod. Tables count from the end of the last run, but a machine may have been off for days.
fn ago(cluster: &Cluster, pod: &Pod) -> Option<i64> {
    let ended = pod.restarts.as_ref()?.value.last_ago_secs.filter(|_| pod_status(pod) == "Running")?;
    let started = pod.containers.iter().filter_map(|it| it.started.as_ref()).map(|it| it.value.0).max();
    Some(started.zip(cluster.now.as_ref()).map_or(ended, |(started, now)| (now.value.0 - started).clamp(0, ended.max(0))))
}

fn finding(input: &Input<'_>, node: &str) -> Option<Candidate> {
    let here: Vec<&Pod> = input.pods_on(node).collect();
    let latest = here.iter().filter_map(|pod| ago(input, pod)).min()?;
    // New pods often crash a few times while their dependencies start.
    let is_new = |pod: &Pod| pod.age_secs.as_ref().is_some_and(|it| it.value <= latest + WINDOW_SECS);
    let together: Vec<&Pod> =
        here.iter().copied().filter(|pod| !is_new(pod) && ago(input, pod).is_some_and(|it| it - latest <= WINDOW_SECS)).collect();
    // Pods created later cannot have restarted with them.
    let older = here
        .iter()
        .filter(|pod| pod.age_secs.as_ref().is_some_and(|it| it.value > latest + WINDOW_SECS) && pod_status(pod) == "Running")
        .count();
    let workloads: BTreeSet<_> = together.iter().map(|pod| workload_of(pod)).collect();
    if workloads.len() < MIN_WORKLOADS || together.len() * 4 < older * 3 {
        return None;
    }
    let (first, rest) = together.split_first()?;
    // If the restarts are the newest times in the text, it does not show how long ago they were.
    let when = if latest < WINDOW_SECS && first.printed_age_secs().is_none() { Wording::default() } else { say!(ago, time = age(latest)) };
    // The kubelet reports it when the boot id of its host has changed.
    let rebooted = input.events_about(&ObjectRef::node(node)).find(|it| it.reason == "Rebooted");
    let near = rebooted.filter(|it| it.age_secs.is_none_or(|age| (age - latest).abs() <= REBOOT_SECS));
    let first_line = Proof::new(pod_line(first), say!(note_restarted_time));
    let mut evidence = rest.iter().fold(first_line, |proof, pod| proof.and(pod_line(pod), Wording::Empty));
    if let Some(event) = near {
        evidence = evidence.and(event.span, say!(note_node_reports));
    }
    Some(
        Candidate::info(if near.is_some() {
            say!(title_rebooted_pods, node, when, n = together.len())
        } else {
            say!(title_probably_rebooted, node, when, n = together.len())
        })
        .confidence(if near.is_some() { Confidence::Certain } else { Confidence::Likely })
        .about(&ObjectRef::node(node))
        .also(together.iter().map(|pod| pod.id.clone()).collect())
        .why(say!(why, n = together.len(), workloads = workloads.len()))
        .fix(say!(fix))
        .run(command!("kubectl get events -A --field-selector reason=Rebooted").suggest(say!(shows_reboot_event)))
        .run(command!("uptime -s; journalctl --list-boots --no-pager | tail -3").suggest_on(node, say!(shows_when_node)))
        .proof(evidence),
    )
}
