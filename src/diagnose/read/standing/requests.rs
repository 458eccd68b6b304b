//! Whether the requests in a log are failing now, or show that an error is over.

use std::collections::BTreeMap;

use crate::base::order::equal_range;
use crate::diagnose::read::standing::RECENT_SECS;
use crate::diagnose::read::standing::logs::age_of;
use crate::model::cluster::Cluster;
use crate::model::health::Health;
use crate::model::identity::whole_of;
use crate::model::log_fact::LogFact;
use crate::model::object_ref::ObjectRef;
use crate::model::traffic::Answered;

/// The requests since the outage began, for each pod of one workload.
pub(crate) type Outages<'a> = BTreeMap<&'a ObjectRef, Vec<Answered>>;

/// The workloads with pods that answer most requests with a server error, although their state shows no fault.
pub(crate) fn failing_workloads(cluster: &Cluster) -> BTreeMap<ObjectRef, Outages<'_>> {
    let mut all: BTreeMap<ObjectRef, Outages<'_>> = BTreeMap::new();
    for traffic in &cluster.provenance.traffic {
        let outage = traffic.outage();
        let Some(last) = outage.iter().rfind(|request| request.has_failed()) else { continue };
        let pod = cluster.pod_named(traffic.pod.namespace.as_deref(), &traffic.pod.name).map_or(&traffic.pod, |pod| &pod.id);
        if is_present(cluster, last) && matches!(cluster.health(pod), Health::Healthy | Health::Unknown) {
            // A sidecar logs the same requests as its application.
            let known = all.entry(whole_of(cluster, pod)).or_default().entry(pod).or_default();
            if outage.len() > known.len() {
                *known = outage;
            }
        }
    }
    // A later output of the same log can show the recovery.
    for outages in all.values_mut() {
        outages.retain(|pod, outage| !outage.last().is_some_and(|last| is_read_again(cluster, pod, last)));
    }
    all.retain(|_, outages| !outages.is_empty());
    all
}

fn is_present(cluster: &Cluster, request: &Answered) -> bool {
    if cluster.provenance.origin(request.line).is_some_and(|origin| origin.previous_run) {
        return false;
    }
    match request.time.and_then(|time| age_of(cluster, time)) {
        Some(age) => age <= RECENT_SECS,
        // Without times, nothing shows that the end of a collected log is recent.
        None => !cluster.provenance.is_collected(request.line),
    }
}

fn recoveries<'a>(cluster: &'a Cluster, pod: &str) -> impl Iterator<Item = Answered> + use<'a> {
    let own = equal_range(&cluster.provenance.traffic, |traffic| traffic.pod.name.as_str().cmp(pod));
    own.iter().filter_map(|traffic| traffic.recovery().first().copied())
}

fn is_read_again(cluster: &Cluster, pod: &ObjectRef, last: &Answered) -> bool {
    let command =
        |request: &Answered| cluster.provenance.origin(request.line).filter(|origin| origin.verb == "logs").map(|origin| &origin.command);
    recoveries(cluster, &pod.name).any(|success| success.line > last.line && command(last).is_some() && command(&success) == command(last))
}

/// Whether the log of an error goes on with nothing but successful requests at its end.
pub(super) fn succeed_after(cluster: &Cluster, fact: &LogFact) -> bool {
    let lines_after = cluster.provenance.series(fact.span).map_or(0, |series| series.lines_after);
    let rest_of_log = fact.last_span.line..=fact.last_span.last.saturating_add(lines_after);
    let mut successes = recoveries(cluster, fact.name.as_deref().unwrap_or_default());
    successes.any(|success| success.line.source == fact.last_span.source && rest_of_log.contains(&success.line.line))
}
