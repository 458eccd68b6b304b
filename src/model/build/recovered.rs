//! The routes that failed in one output of a log, and work in a newer one.

use std::collections::BTreeMap;

use crate::model::build::chronology::Chronology;
use crate::model::traffic::{Flow, TREND, Traffic, has_recovered};

/// Marks those flows, also in the logs of the replicas that shared the outage and were not read again.
/// `reruns` has the newest run of each part's command. Returns the parts in which every failing route has recovered.
pub(super) fn mark_recovered(logs: &mut [(u32, Traffic)], reruns: &BTreeMap<u32, u32>, chronology: &Chronology<'_>) -> Vec<u32> {
    if reruns.is_empty() {
        return Vec::new();
    }
    let by_part: BTreeMap<_, _> = logs.iter().map(|(part, log)| ((*part, log.pod.name.as_str()), log)).collect();
    let mut recovered = Vec::new();
    let mut shared_outages = BTreeMap::new();
    for (at, (part, log)) in logs.iter().enumerate() {
        let Some((newest, rerun)) = reruns.get(part).and_then(|newest| Some((*newest, by_part.get(&(*newest, log.pod.name.as_str()))?)))
        else {
            continue;
        };
        for (key, flow) in log.flows.iter().filter(|(key, _)| rerun.flows.get(key).is_some_and(works)) {
            recovered.push((at, *key));
            if flow.ends_in_outage() || !flow.last_failures().is_empty() {
                shared_outages.insert((log.pod.workload(), *key), newest);
            }
        }
    }
    for (at, (part, log)) in logs.iter().enumerate().filter(|(_, (part, _))| !reruns.contains_key(part)) {
        let is_over = |key| shared_outages.get(&(log.pod.workload(), key)).is_some_and(|newest| chronology.is_newer(*newest, *part));
        recovered.extend(log.flows.keys().filter(|key| is_over(**key)).map(|key| (at, *key)));
    }
    for (at, key) in recovered {
        if let Some(flow) = logs.get_mut(at).and_then(|(_, log)| log.flows.get_mut(&key)) {
            flow.works_later = true;
        }
    }
    logs.iter().filter(|(_, log)| has_only_past_outages(log)).map(|(part, _)| *part).collect()
}

fn works(flow: &Flow) -> bool {
    has_recovered(flow.last(TREND).iter())
}

fn has_only_past_outages(log: &Traffic) -> bool {
    let mut failing = log.flows.values().filter(|flow| flow.route.is_some() && flow.ends_in_outage()).peekable();
    failing.peek().is_some() && failing.all(|flow| flow.works_later)
}
