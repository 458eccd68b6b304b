//! Ready does not mean working: weighs the errors in the logs of ready pods.
//!
//! Healthy clusters are full of recurring errors, so such an error is a fault only with a sign of harm.

use std::collections::{BTreeMap, BTreeSet};

use porthole_base::failure::may_be_error;
use porthole_base::time::{Clock, Stamp};
use porthole_catalogue::entry::Harm;
use porthole_catalogue::level::Level;
use porthole_catalogue::schema::{Role, Site, Speaker};
use porthole_model::cluster::Cluster;
use porthole_model::health::Health;
use porthole_model::identity::whole_of;
use porthole_model::log_fact::LogFact;
use porthole_model::object_ref::ObjectRef;
use porthole_model::observations::Series;
use porthole_model::rollout::Rollouts;
use porthole_model::traffic::{Answered, TREND, failures};

use crate::read::standing::calls::{add_callees, calls, calls_of, is_call, targets};
use crate::read::standing::course::{Course, is_open_alarm, of_error, unusual_progress};
use crate::read::standing::logs::{fills_end, is_steady, was_starting};
use crate::read::standing::requests::{Outage, flows_of, pods_behind, recovered_at, serving};
use crate::read::standing::{MAX_TRACE_LINES, MIN_REPEATS, RECENT_SECS, Resolution, Standing};
use crate::read::{Message, Record};

/// An error within this many seconds of the first failed request belongs to the outage.
const ONSET_SECS: u64 = 15;
/// A new pod's log always begins with its rollout. After this long, its errors are more likely to be ordinary.
const NEW_REVISION_SECS: i64 = 3_600;

/// An error that is this many times rarer than the failed requests does not come with them.
const RARER: u64 = 4;

/// Why an error of a ready pod is a fault.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Sign {
    /// It is a failed call inside the cluster.
    FailedCall,
    /// Requests or calls to its workload fail, or to one that calls it.
    FailedCallers,
    ReplacedSuccesses,
    BeganWithRollout,
    /// Several replicas keep logging the same known cause.
    SharedByReplicas,
    /// A controller has rejected a value that the object still has.
    RejectedValue,
    /// The program has stopped its work until an alarm is cleared.
    Alarm,
}

pub(in crate::read) fn weigh(cluster: &Cluster, outages: &[Outage<'_>], rollouts: &Rollouts<'_>, messages: &mut [Message<'_>]) {
    let unserved: BTreeMap<ObjectRef, &Outage<'_>> = outages.iter().map(|outage| (whole_of(cluster, outage.subject), outage)).collect();
    let mut failing: BTreeSet<&ObjectRef> =
        outages.iter().flat_map(|outage| cluster.graph.services_behind(cluster, outage.subject)).collect();
    let mut proxied = BTreeMap::new();
    for outage in outages.iter().filter(|outage| outage.is_logged_by_proxy()) {
        proxied.extend(pods_behind(cluster, outage.subject).into_iter().map(|pod| (pod, outage)));
    }
    let (mut recurring, mut occasional) = (Vec::new(), Vec::new());
    let recovered = recovered_services(cluster, outages);
    let shared = shared_by_replicas(cluster, messages);
    let writers =
        |fact: &LogFact, workload: &ObjectRef| shared.get(&(workload.clone(), fact.signature.as_str())).copied().unwrap_or_default();
    for message in messages.iter_mut().filter(|message| may_be_open(message)) {
        let (Record::Log(fact), Some(object)) = (message.record, &message.statement.object) else { continue };
        let Some(series) = cluster.observations.series(fact.span) else { continue };
        let (workload, course) = (whole_of(cluster, object), of_error(cluster, fact, series));
        let outage = unserved.get(&workload);
        if course == Course::Continues && is_open_alarm(cluster, fact) {
            (message.harm, message.standing) = (Some(Sign::Alarm), Standing::Recurring);
        } else if outage.is_none()
            && (has_callers_recovered(cluster, &recovered, object, series) || has_target_recovered(cluster, outages, message, series))
        {
            message.standing = Standing::Resolved(Resolution::Succeeded);
        } else if course == Course::Continues && (is_steady(fact, series) || writers(fact, &workload) > 0) {
            let possible = BTreeSet::from_iter(if is_call(cluster, message) { targets(cluster, message) } else { Vec::new() });
            message.harm = (!possible.is_empty() || calls(message, Site::ApiServer)).then_some(Sign::FailedCall);
            // A call that may have gone to several targets blames none of them.
            if possible.len() == 1 {
                failing.extend(possible);
            }
            if message.harm.is_none() && is_background(outages, object, fact, series) {
                message.standing = Standing::Resolved(Resolution::Background);
            } else {
                recurring.push((message, fact, workload));
            }
        } else if let Some(outage) = outage {
            let is_first = is_cause(message) && begins_outage(outage, object, fact);
            let is_beside = accompanies(outage, object, fact);
            occasional.push((message, fact, workload, is_first, is_beside));
        } else if (course != Course::Over || fact.last.is_some())
            && proxied.get(object).is_some_and(|outage| is_answer_to(cluster, outage, object, fact))
        {
            occasional.push((message, fact, workload, false, true));
        } else if course != Course::Over && is_recent_cause(cluster, message, object, fact) {
            message.continues = true;
        }
    }
    let explained: BTreeSet<&ObjectRef> =
        recurring.iter().filter(|(message, ..)| is_cause(message)).map(|(.., workload)| workload).collect();
    let beside_failures = occasional.iter().filter(|(.., is_beside)| *is_beside).map(|(_, fact, ..)| *fact);
    let commonest = commonest_errors(recurring.iter().map(|(_, fact, _)| *fact).chain(beside_failures));
    for (message, fact, workload, is_first, is_beside) in occasional {
        if !is_first && commonest.get(&(&fact.namespace, &fact.name)).is_some_and(|common| is_rare_beside(fact, common)) {
            message.standing = Standing::Resolved(Resolution::Background);
        } else if (is_first || is_beside) && !explained.contains(&workload) {
            (message.harm, message.standing) = (Some(Sign::FailedCallers), Standing::Recurring);
        }
    }
    add_callees(cluster, &mut failing);
    for (message, fact, workload) in recurring {
        let common = commonest.get(&(&fact.namespace, &fact.name)).filter(|_| message.harm.is_none() && !outages.is_empty());
        if common.is_some_and(|common| is_rare_beside(fact, common) && began_before(fact.first, common.first)) {
            message.standing = Standing::Resolved(Resolution::Background);
            continue;
        }
        let mut services = message.statement.object.iter().flat_map(|id| cluster.graph.services_behind(cluster, id));
        let is_error = message.statement.level >= Level::Error || is_known_failure(message);
        let is_harmless = message.chain.as_ref().is_some_and(|chain| matches!(chain.harm(), Harm::None | Harm::Info));
        let is_doubtful =
            cluster.observations.series(fact.span).is_some_and(|series| fills_end(fact, series)) && may_be_error(&fact.message);
        message.continues = (is_error || is_doubtful) && !is_harmless && message.is_of_application(cluster);
        if is_error && (unserved.contains_key(&workload) || services.any(|service| failing.contains(service))) {
            message.harm.get_or_insert(Sign::FailedCallers);
        } else if is_error && message.continues {
            message.harm = message.harm.or_else(|| sign_at_start(cluster, rollouts, fact, &workload));
            message.harm = message.harm.or((writers(fact, &workload) > 1).then_some(Sign::SharedByReplicas));
        }
        if message.harm.is_some() || message.continues {
            message.standing = Standing::Recurring;
        }
    }
}

fn may_be_open(message: &Message<'_>) -> bool {
    message.speaker == Some(Speaker::Pod)
        && matches!(message.standing, Standing::Recurring | Standing::Resolved(Resolution::Healthy | Resolution::Isolated))
}

/// The known causes that are repeated if the replicas of a workload count together, each with the number of pods that log it.
/// Stack traces leave room for few errors in one tail.
fn shared_by_replicas<'a>(cluster: &Cluster, messages: &[Message<'a>]) -> BTreeMap<(ObjectRef, &'a str), usize> {
    let mut all: BTreeMap<(ObjectRef, &str), Vec<&LogFact>> = BTreeMap::new();
    for message in messages.iter().filter(|message| may_be_open(message) && is_known_failure(message)) {
        let (Record::Log(fact), Some(pod)) = (message.record, &message.statement.object) else { continue };
        if cluster.observations.series(fact.span).is_some_and(|series| of_error(cluster, fact, series) == Course::Continues) {
            all.entry((whole_of(cluster, pod), &fact.signature)).or_default().push(fact);
        }
    }
    // Each replica can log an error in one burst while it starts.
    all.retain(|_, facts| {
        facts.iter().any(|fact| fact.first < fact.last) && facts.iter().map(|fact| fact.count).sum::<u64>() >= MIN_REPEATS
    });
    all.into_iter().map(|(key, facts)| (key, facts.iter().map(|fact| &fact.name).collect::<BTreeSet<_>>().len())).collect()
}

/// Such an error prevents the all-clear, however seldom it appears. But programs log errors while they or their targets start.
fn is_recent_cause(cluster: &Cluster, message: &Message<'_>, pod: &ObjectRef, fact: &LogFact) -> bool {
    // An age that was printed after the log does not show how old the pod was then.
    let age = cluster.pods.get(pod).and_then(|pod| pod.age_secs.as_ref()).filter(|age| age.span < fact.span);
    let may_be_young = age.is_none_or(|age| age.value <= RECENT_SECS);
    let is_known = fact.last.is_some() && is_known_failure(message) && !message.is_failed_call() && message.is_of_application(cluster);
    is_known && !was_starting(cluster, pod, fact).unwrap_or(may_be_young)
}

/// Whether an undated call failed several times in a row, work has followed, and all that it may have called is ready and serves.
fn has_target_recovered(cluster: &Cluster, outages: &[Outage<'_>], message: &Message<'_>, series: &Series) -> bool {
    if series.last.is_some() || series.run < MIN_REPEATS || (series.progress_after as usize) < TREND || !is_call(cluster, message) {
        return false;
    }
    let serves = |service: &ObjectRef| {
        let pods = pods_behind(cluster, service);
        let is_ready = !pods.is_empty() && pods.iter().all(|pod| cluster.health(pod) == Health::Healthy);
        is_ready && outages.iter().all(|outage| outage.subject.namespace != service.namespace)
    };
    let services = targets(cluster, message);
    !services.is_empty() && services.into_iter().all(serves)
}

/// The most frequent error of each pod.
fn commonest_errors<'a>(facts: impl Iterator<Item = &'a LogFact>) -> BTreeMap<(&'a Option<String>, &'a Option<String>), &'a LogFact> {
    let mut commonest = BTreeMap::new();
    for fact in facts.filter(|fact| fact.is_error()) {
        let known = commonest.entry((&fact.namespace, &fact.name)).or_insert(fact);
        if fact.count > known.count {
            *known = fact;
        }
    }
    commonest
}

/// Whether an error is much rarer than another in the same log, and was still logged after that began. A cause that is logged once comes first.
fn is_rare_beside(error: &LogFact, common: &LogFact) -> bool {
    error.program == common.program && error.last_span > common.span && error.count.saturating_mul(RARER - 1) <= common.count
}

fn began_before(logged: Option<Stamp>, onset: Option<Stamp>) -> bool {
    logged.zip(onset).is_some_and(|(logged, onset)| logged.0.saturating_add_unsigned(ONSET_SECS) < onset.0)
}

/// Whether an error is logged beside the last failed requests of its pod, and about as often.
fn accompanies(outage: &Outage<'_>, pod: &ObjectRef, error: &LogFact) -> bool {
    let failed: Vec<&Answered> = outage.by_pod.get(pod).into_iter().flatten().filter(|request| request.has_failed()).collect();
    let is_near = |request: &&Answered| match (request.time, error.last) {
        (Some(Clock::Exact(time)), Some(logged)) => logged.0.abs_diff(time.0) <= 1,
        _ => request.line.source == error.last_span.source && request.line.line.abs_diff(error.last_span.line) <= MAX_TRACE_LINES,
    };
    error.is_error() && error.count.saturating_mul(RARER) >= failed.len() as u64 && failed.iter().rev().take(2).any(is_near)
}

/// Whether an error is much rarer than the failed requests of its namespace, and did not begin with them.
fn is_background(outages: &[Outage<'_>], pod: &ObjectRef, error: &LogFact, series: &Series) -> bool {
    let near = outages.iter().filter(|outage| outage.subject.namespace == pod.namespace);
    let Some(outage) = near.max_by_key(|outage| outage.failed()) else { return false };
    let failed = outage.failed() as u64;
    let lasted = outage.last_failure.time.zip(outage.since()).and_then(|(last, first)| last.since(Clock::Exact(first)));
    if let (Some(first), Some(began), Some(own_secs), Some(secs)) = (error.first, outage.since(), series.lasted_secs, lasted) {
        let is_rarer =
            error.count.saturating_mul(RARER).saturating_mul(secs.unsigned_abs()) < failed.saturating_mul(own_secs.unsigned_abs());
        return is_rarer && began_before(Some(first), Some(began));
    }
    // A tail has room for only a few stack traces, however often they are logged.
    let own_failures = outages.iter().filter_map(|outage| outage.by_pod.get(pod)).map(failures).max();
    error.count.saturating_mul(RARER - 1) < own_failures.map_or(failed, |count| count as u64)
}

/// The Services behind requests that failed and work again, each with the time of the first success.
fn recovered_services<'a>(cluster: &'a Cluster, outages: &[Outage<'_>]) -> BTreeMap<&'a ObjectRef, Option<Clock>> {
    let mut recovered = BTreeMap::new();
    for (pod, traffic) in serving(cluster).filter(|(pod, _)| outages.iter().all(|outage| outage.subject.namespace != pod.namespace)) {
        for backend in traffic.backends() {
            let Some(number) = recovered_at(traffic, backend) else { continue };
            let time = backend.requests.iter().find(|request| request.number >= number).and_then(|request| request.time);
            let references = cluster.graph.workload_of(cluster, pod).into_iter().flat_map(|workload| calls_of(cluster, &workload.id));
            let mut services = references.flat_map(|reference| reference.targets.iter()).collect();
            add_callees(cluster, &mut services);
            recovered.extend(services.into_iter().map(|service| (service, time)));
        }
    }
    recovered
}

/// A server that logs only errors cannot show its own recovery, but its callers can.
fn has_callers_recovered(cluster: &Cluster, recovered: &BTreeMap<&ObjectRef, Option<Clock>>, pod: &ObjectRef, series: &Series) -> bool {
    if recovered.is_empty() {
        return false;
    }
    let mut times = cluster.graph.services_behind(cluster, pod).into_iter().filter_map(|service| recovered.get(service));
    times.any(|time| match (series.last, time) {
        (Some(Clock::Exact(logged)), Some(Clock::Exact(worked))) => logged <= *worked,
        _ => series.gap_lines == 0 || unusual_progress(series) > 0,
    })
}

fn is_cause(message: &Message<'_>) -> bool {
    message.chain.as_ref().is_some_and(|chain| chain.cause().entry.role() == Role::Cause && !chain.is_vague())
}

/// A client may log the reason only once, and afterwards only that it has no connection.
fn begins_outage(outage: &Outage<'_>, pod: &ObjectRef, error: &LogFact) -> bool {
    if let Some((logged, onset)) = error.first.zip(outage.onset()) {
        return logged.0.abs_diff(onset.0) <= ONSET_SECS;
    }
    let Some(failure) = outage.by_pod.get(pod).and_then(|requests| requests.first()) else { return false };
    failure.earlier_success.is_some_and(|(success, _)| (success..failure.line).contains(&error.span))
}

fn sign_at_start(cluster: &Cluster, rollouts: &Rollouts<'_>, fact: &LogFact, workload: &ObjectRef) -> Option<Sign> {
    if cluster.observations.series(fact.span)?.replaced_lines.is_some() {
        return Some(Sign::ReplacedSuccesses);
    }
    let rollout = rollouts.of(workload).filter(|rollout| rollout.age_secs <= NEW_REVISION_SECS)?;
    rollout.just_precedes(fact.first?).then_some(Sign::BeganWithRollout)
}

/// Many programs print no level, so a cause that the catalogue knows as harmful counts at any level.
pub(super) fn is_known_failure(message: &Message<'_>) -> bool {
    is_cause(message) && message.chain.as_ref().is_some_and(|chain| matches!(chain.harm(), Harm::Warning | Harm::Critical))
}

/// Whether an error of a backend goes with the failures that its proxy logs. One is enough, because a tail holds few stack traces.
fn is_answer_to(cluster: &Cluster, outage: &Outage<'_>, pod: &ObjectRef, error: &LogFact) -> bool {
    let is_earlier = began_before(error.first, outage.onset()) || began_before(error.last, outage.since());
    // If the backend logs its requests too, the nearest failure shows which route the error belongs to.
    let mut failures = Vec::new();
    for flow in flows_of(cluster, pod).filter(|flow| flow.route.is_some()) {
        let failed = flow.requests.iter().filter(|request| request.has_failed());
        failures.extend(failed.map(|request| (request.line.line.abs_diff(error.last_span.line), flow.route.as_deref())));
    }
    let is_of_route = failures.into_iter().min().is_none_or(|(_, route)| route == outage.route);
    // The backend's log may have been read later than the proxy's.
    let has_worked_since = flows_of(cluster, pod).filter(|flow| flow.route.as_deref() == outage.route).any(|flow| {
        let successes = flow.requests.iter().rev().take_while(|request| !request.has_failed() && request.line > error.last_span);
        outage.route.is_some() && successes.count() >= TREND
    });
    // With other statuses, the proxy usually got no answer.
    error.is_error() && outage.last_failure.status == 500 && !is_earlier && is_of_route && !has_worked_since
}
