//! The controller managers and schedulers that restart every day, as they do when they keep losing their lease.

use porthole_base::time::{DAY_SECS, HOUR_SECS};
use porthole_model::component::Role;
use porthole_model::log_fact::LogFact;
use porthole_model::query::pods::pods_of;

use crate::families::log_findings::is_from_program;
use crate::prelude::*;

/// Fewer restarts than this say nothing about the daily rate.
const MIN_RESTARTS: u64 = 100;
/// The minimum if the last restart was within the past hour.
const MIN_RECENT_RESTARTS: u64 = 10;
/// More restarts a day than this are not explained by upgrades and reboots.
const DAILY: f64 = 1.0;

/// Restarts per day since the pod was created, if there are enough to judge.
fn daily(pod: &Pod) -> Option<f64> {
    let count = pod.restarts.as_ref()?.value.count;
    let recent = pod.restarts.as_ref()?.value.last_ago_secs.is_some_and(|ago| ago <= HOUR_SECS);
    let fewest = if recent { MIN_RECENT_RESTARTS } else { MIN_RESTARTS };
    let age = pod.age_secs.as_ref()?.value;
    #[expect(clippy::cast_precision_loss, reason = "counts and ages are far below 2^52")]
    let rate = count as f64 / (age as f64 / DAY_SECS as f64);
    (count >= fewest && age > 0).then_some(rate)
}

/// A pod that crash-loops now restarts for a reason of its own.
pub(crate) fn restarts_often(pod: &Pod) -> bool {
    daily(pod).is_some_and(|rate| rate >= DAILY) && !pod.status.as_ref().is_some_and(|status| status.value.contains("BackOff"))
}

pub(crate) fn lease_holders(cluster: &Cluster) -> impl Iterator<Item = &Pod> {
    pods_of(cluster, Role::ControllerManager).chain(pods_of(cluster, Role::Scheduler))
}

pub(crate) fn restarting_holders(cluster: &Cluster) -> impl Iterator<Item = &Pod> {
    lease_holders(cluster).filter(|pod| restarts_often(pod))
}

/// The lease holders that restart often. One alone is no sign of a common cause.
pub(crate) fn churning<'a>(input: &'a Input<'_>) -> Vec<&'a Pod> {
    let mut pods: Vec<&Pod> = restarting_holders(input).collect();
    // The operator of a network plugin holds a lease too, so it can be the second one.
    if pods.len() == 1 {
        pods.extend(pods_of(input, Role::CniController).filter(|pod| restarts_often(pod)));
    }
    // kube-proxy has no lease. If it restarts as often and as recently, the cause is the node or its runtime.
    let is_as_recent = |pod: &Pod| latest_restart(&[pod]).zip(latest_restart(&pods)).is_none_or(|(own, latest)| own <= latest + HOUR_SECS);
    let is_of_node = || lost(input).is_empty() && pods_of(input, Role::KubeProxy).any(|pod| restarts_often(pod) && is_as_recent(pod));
    if pods.len() > 1 && !is_of_node() { pods } else { Vec::new() }
}

/// Seconds since the latest restart among these pods.
pub(crate) fn latest_restart(pods: &[&Pod]) -> Option<i64> {
    pods.iter().filter_map(|pod| pod.restarts.as_ref()?.value.last_ago_secs).min()
}

/// Lost leases in the logs of both components.
pub(crate) fn lost<'a>(input: &'a Input<'_>) -> Vec<&'a LogFact> {
    let mut facts: Vec<_> = input.logs_meaning("leader-election-lost").collect();
    facts.retain(|fact| is_from_program(fact, "kube-controller-manager") || is_from_program(fact, "kube-scheduler"));
    facts
}
