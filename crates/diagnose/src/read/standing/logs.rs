//! Whether the lines of a log fact are still true, by what follows them in the log and by the state of their object.

use porthole_base::kind::Kind;
use porthole_base::span::Span;
use porthole_base::strings::split_last_part;
use porthole_catalogue::complaint::tells_of_failure;
use porthole_catalogue::entries::entry;
use porthole_catalogue::entry::Harm;
use porthole_catalogue::level::Level;
use porthole_model::cluster::Cluster;
use porthole_model::identity::{WorkloadId, scheduled_run};
use porthole_model::log_fact::{LogFact, LogText};
use porthole_model::object_ref::ObjectRef;
use porthole_model::observations::Series;
use porthole_model::pod::Pod;
use porthole_model::pod_in::{pod_in, reconciled_in};
use porthole_model::provenance::Origin;
use porthole_model::query::pods::pod_reason;

use crate::read::standing::course::{Course, Sequel, Silence, course, of_error};
use crate::read::standing::{MAX_TRACE_LINES, MIN_REPEATS, OLD_SECS, RECENT_SECS, Resolution, Standing, State, is_old, state_of};

/// Signals of lines with which a program reports that it has got past its earlier errors.
const SUCCESS_SIGNALS: [&str; 2] = ["node-service-up", "kubeadm-done"];
/// Pairs of a success signal and the only error signal that it resolves.
const RECOVERIES: [(&str, &str); 1] = [("pod-network-up", "node-cni-not-initialised")];
/// A line without a time is at the end of its log if at most this many follow.
const TAIL_LINES: u32 = 30;
/// More lines after a stop signal may be those of the next run.
const MAX_SHUTDOWN_LINES: u32 = 10;
/// This many lines after an error show that the program continued.
const MIN_LINES_AFTER: u32 = 3;
/// Repetitions within less than this are one burst.
const MIN_LASTED_SECS: i64 = 10;
/// The last lines of a busy program cover only seconds, so this many errors up to their end are no burst.
const MIN_BUSY_REPEATS: u64 = 30;
const STARTUP_SECS: i64 = 15;
/// In a bundle, a message from a healthy object counts only if it appears this often.
const MIN_REPEATS_IN_BUNDLE: u64 = 10;

/// The standing of a log fact: its course, weighed with the state of its object.
pub(super) fn of_fact(cluster: &Cluster, fact: &LogFact, shows_state: bool) -> Standing {
    if let Some(resolution) = by_later_lines(cluster, fact) {
        return Standing::Resolved(resolution);
    }
    let object = object_of_log(cluster, fact);
    let series = cluster.observations.series(fact.span).cloned().unwrap_or_default();
    let state = object.as_ref().map_or(State::Unknown, |id| state_of(cluster, id));
    let state = if state == State::Gone && object.as_ref().is_some_and(|id| is_newer_than_list(cluster, id, fact)) {
        State::Unknown
    } else {
        state
    };
    match state {
        State::Gone => Standing::Resolved(Resolution::Gone),
        State::Healthy => of_healthy(cluster, fact, &series),
        State::Harmed if object.as_ref().is_some_and(|id| was_replaced(cluster, id)) => Standing::Resolved(Resolution::Superseded),
        State::Unknown if shows_state && cluster.provenance.is_collected(fact.last_span) => Standing::Resolved(Resolution::Unchosen),
        _ if course_unless_healthy(cluster, fact, &series, object.as_ref(), state) == Course::Over => Standing::Resolved(Resolution::Old),
        State::Harmed => Standing::Current,
        State::Restarting => Standing::Recurring,
        State::Unknown => of_unlisted(cluster, fact, &series),
    }
}

/// Whether the user has printed a pod's log after the list that lacks it. The pod was then created since.
fn is_newer_than_list(cluster: &Cluster, pod: &ObjectRef, fact: &LogFact) -> bool {
    let is_chosen = cluster.provenance.origin(fact.last_span).is_some_and(|origin| !origin.collected && origin.typed.verb == "logs");
    let last_list = || cluster.scope.last_list(&Kind::Pod, |_| true);
    is_chosen
        && fact.name.as_ref() == Some(&pod.name)
        && last_list().is_some_and(|list| cluster.provenance.timing.follows(fact.last_span, list.span))
}

/// Without a healthy state, only a long silence ends an error, or much later work in a log that nobody chose.
fn course_unless_healthy(cluster: &Cluster, fact: &LogFact, series: &Series, object: Option<&ObjectRef>, state: State) -> Course {
    let is_collected = cluster.provenance.is_collected(fact.last_span);
    let has_worked_since = is_collected
        && match state {
            State::Harmed => object.is_some_and(|id| has_exited(cluster, id)) && was_outlived(cluster, fact, series),
            State::Restarting => !cluster.provenance.is_of_previous_run(fact.last_span) && of_error(cluster, fact, series) == Course::Over,
            _ => !ends_log(series),
        };
    // The last lines of a container that has exited are its reason, however old.
    let age = cluster.now.as_ref().zip(fact.last).map(|(now, last)| now.value.0.saturating_sub(last.0));
    let age = age.filter(|secs| is_old(*secs) && (state != State::Harmed || !ends_log(series)));
    let usual_secs = if is_collected { RECENT_SECS } else { OLD_SECS };
    let sequel = if has_worked_since { Sequel::Recovery } else { Sequel::AsBefore };
    course(sequel, series.silent_secs.max(age).map(|secs| Silence { secs, usual_secs }))
}

/// A line that is not over, about an object whose state the text does not show.
fn of_unlisted(cluster: &Cluster, fact: &LogFact, series: &Series) -> Standing {
    let is_last_error = fact.level >= Level::Error && series.lines_after < MIN_LINES_AFTER || fact.level == Level::Fatal;
    if cluster.provenance.is_collected(fact.last_span) && !keeps_failing(fact, series) && !is_last_error {
        return Standing::Resolved(Resolution::Unchosen);
    }
    // It names another pod, but the pod that wrote it has been restarted and is healthy.
    let writer = fact.name.as_deref().map(|name| ObjectRef::pod(fact.namespace.as_deref(), name));
    if cluster.provenance.is_of_previous_run(fact.last_span) && writer.is_some_and(|id| state_of(cluster, &id) == State::Healthy) {
        return Standing::Resolved(Resolution::Healthy);
    }
    Standing::Unknown
}

/// Healthy programs log errors too, so a line stays open only if it recurs, or if it ends a log that the user chose.
fn of_healthy(cluster: &Cluster, fact: &LogFact, series: &Series) -> Standing {
    let origin = cluster.provenance.origin(fact.last_span);
    let is_chosen = !cluster.provenance.is_collected(fact.last_span);
    let is_failure = || fact.is_error() || !fact.signature.is_empty() || tells_of_failure(&fact.message);
    let is_known_cause =
        || fact.namespace.is_some() && entry(&fact.signature).is_some_and(|entry| matches!(entry.harm, Harm::Critical | Harm::Warning));
    let is_survived = fact.level == Level::Fatal || entry(&fact.signature).is_some_and(|entry| entry.fatal);
    match of_error(cluster, fact, series) {
        Course::Over => Standing::Resolved(Resolution::Healthy),
        _ if is_chosen && series.progress_after == 0 && is_failure() && (fact.is_of_application(cluster) || is_known_cause()) => {
            Standing::Recurring
        }
        _ if is_survived || is_startup_noise(cluster, fact, series) => Standing::Resolved(Resolution::Healthy),
        // Readiness shows few faults of a node, and the user searched its journal for this line.
        _ if is_searched_journal(series, origin) || is_chosen && series.repeats >= MIN_REPEATS => Standing::Recurring,
        _ if is_chosen => Standing::Resolved(Resolution::Isolated),
        _ if series.repeats >= MIN_REPEATS_IN_BUNDLE && series.lasted_secs >= Some(RECENT_SECS) => Standing::Recurring,
        _ => Standing::Resolved(Resolution::Healthy),
    }
}

/// Whether a line is repeated often and long enough to be no accident, or errors of any wording fill the end of its log.
pub(super) fn is_steady(fact: &LogFact, series: &Series) -> bool {
    keeps_failing(fact, series)
        || fills_end(fact, series)
        || (series.is_undated && series.repeats >= MIN_REPEATS && fact.level != Level::Warning)
}

pub(super) fn fills_end(fact: &LogFact, series: &Series) -> bool {
    let is_unbroken = series.gap_lines == 0 && fact.count >= MIN_REPEATS_IN_BUNDLE;
    series.progress_after == 0 && (is_unbroken || series.repeats >= MIN_BUSY_REPEATS)
}

/// Whether a line is repeated, other than in the burst of warnings with which many programs start.
fn keeps_failing(fact: &LogFact, series: &Series) -> bool {
    series.repeats >= MIN_REPEATS && series.lasted_secs.map_or(fact.level >= Level::Error, |secs| secs >= MIN_LASTED_SECS)
}

/// Whether a pod has exited. One that still runs may be unready because of an error that it logged once, long ago.
fn has_exited(cluster: &Cluster, id: &ObjectRef) -> bool {
    cluster.pods.get(id).is_some_and(|pod| pod.has_finished() || pod_reason(pod) == "Error")
}

/// Whether a program kept working after a line that has no usable time, so that the line is not why it exited.
fn was_outlived(cluster: &Cluster, fact: &LogFact, series: &Series) -> bool {
    if series.silent_secs.is_some() || fact.is_last_word() || ends_log(series) {
        return false;
    }
    // A line is at least as old as any dated line below it.
    let log = cluster.log_around(fact.last_span);
    let is_below = |it: &&LogFact| it.last_span.start > fact.last_span.start && log.is_some_and(|log| log.contains_line(it.last_span));
    let mut below =
        cluster.logs_in(fact.last_span.source).filter(is_below).filter_map(|it| cluster.observations.series(it.span)?.silent_secs);
    // An error that repeats is over only after a pause that is longer than all its repetitions, unless the program worked between them.
    let spread = fact.last_span.line.saturating_sub(fact.span.line);
    let is_sporadic = spread > MAX_TRACE_LINES && u64::from(spread) > series.repeats.saturating_mul(u64::from(TAIL_LINES));
    let repeated_lines = if keeps_failing(fact, series) { spread } else { 0 };
    is_sporadic || series.lines_after > MAX_TRACE_LINES.max(repeated_lines) || below.any(|secs| secs > RECENT_SECS)
}

fn is_searched_journal(series: &Series, origin: Option<&Origin>) -> bool {
    series.from_journal && origin.is_some_and(|it| it.command.split_whitespace().any(|word| word.ends_with("grep")))
}

/// Whether a series of repeated lines continues to the end of its log.
pub(crate) fn ends_log(series: &Series) -> bool {
    series.silent_secs.map_or(series.lines_after <= TAIL_LINES, |secs| secs <= RECENT_SECS / 2)
}

/// What a log fact is about: the object that its message names, else the pod or node that wrote it.
pub(crate) fn object_of_log(cluster: &Cluster, fact: &LogFact) -> Option<ObjectRef> {
    if let Some(named) = pod_in(&fact.message) {
        let bare = ObjectRef::pod(None, named.name.as_str());
        return Some(if !cluster.pods.contains_key(&named) && cluster.pods.contains_key(&bare) { bare } else { named });
    }
    if let Some(reconciled) = reconciled_in(&fact.message) {
        return Some(reconciled);
    }
    let from_journal = cluster.observations.series(fact.span).is_some_and(|series| series.from_journal);
    let names_node = fact.name.as_ref().is_some_and(|name| cluster.nodes.contains_key(name));
    if fact.namespace.is_none() && (from_journal || names_node || fact.is_of_node_service()) {
        let host = || Some(ObjectRef::node(cluster.provenance.origin(fact.span)?.host.as_deref()?));
        return Some(fact.node(cluster)).filter(|it| it.kind == Kind::Node).or_else(host);
    }
    let pod = ObjectRef::pod(fact.namespace.as_deref(), fact.name.as_deref()?);
    let in_any_namespace = pod.namespace.is_none().then(|| cluster.pod_named(None, &pod.name)).flatten();
    Some(in_any_namespace.map_or(pod, |it| it.id.clone()))
}

fn by_later_lines(cluster: &Cluster, fact: &LogFact) -> Option<Resolution> {
    let follows = |it: &LogFact| cluster.provenance.timing.follows(it.last_span, fact.last_span);
    let is_same_host = |it: &LogFact| fact.namespace.is_none() && (it.name == fact.name || it.name.is_none() || fact.name.is_none());
    let is_logged_later = |signal: &str| cluster.logs_meaning(signal).any(|it| follows(it) && is_same_host(it));
    if SUCCESS_SIGNALS.iter().any(|signal| is_logged_later(signal)) || is_installed_after(cluster, fact.last_span) {
        return Some(Resolution::Succeeded);
    }
    // A pod on the host network starts without a network plugin, so a node that is not ready outweighs such a line.
    let is_harmed = || object_of_log(cluster, fact).is_some_and(|id| state_of(cluster, &id) == State::Harmed);
    if RECOVERIES.iter().any(|&(success, failure)| fact.signature == failure && is_logged_later(success)) && !is_harmed() {
        return Some(Resolution::Succeeded);
    }
    if cluster.observations.units.iter().any(|unit| unit.has_outlived(fact, &cluster.provenance.timing)) {
        return Some(Resolution::Succeeded);
    }
    if follows_stop_signal(cluster, fact) {
        return Some(Resolution::Shutdown);
    }
    if calls_deleted_webhook(cluster, &fact.message) {
        return Some(Resolution::Gone);
    }
    // The error is resolved if a later run of the container logs no errors.
    let own = cluster.log_around(fact.last_span).filter(|it| it.program.is_some())?;
    let is_same = |it: &&LogText| (&it.namespace, &it.name, &it.program) == (&own.namespace, &own.name, &own.program);
    let is_quiet = |next: &LogText| !cluster.logs_in(next.span.source).any(|it| it.is_error() && next.contains_line(it.last_span));
    // Between two crashes, the new run has not got as far as its error yet.
    let is_shorter = |next: &LogText| next.span.last.saturating_sub(next.span.line) < fact.span.line.saturating_sub(own.span.line);
    let is_between_crashes = |next: &LogText| (cluster.provenance.is_collected(own.span) || is_shorter(next)) && is_harmed();
    let mut runs = cluster.log_texts_beside(own.span).filter(|it| is_same(it) && !is_between_crashes(it));
    runs.any(|next| next.span != own.span && next.follows(own) && is_quiet(next)).then_some(Resolution::Succeeded)
}

/// Whether an error first appears among the last lines of a log, after the program was told to stop.
fn follows_stop_signal(cluster: &Cluster, fact: &LogFact) -> bool {
    let is_before = |it: &LogFact| it.last_span.source == fact.span.source && it.last_span.start < fact.span.start;
    let ends_log = |it: &LogFact| cluster.observations.series(it.span).is_some_and(|series| series.lines_after <= MAX_SHUTDOWN_LINES);
    let is_same_run = |it: &LogFact| it.name == fact.name && fact.last_span.line <= it.last_span.line.saturating_add(MAX_SHUTDOWN_LINES);
    fact.level < Level::Fatal && cluster.logs_meaning("stop-signal").any(|it| is_before(it) && is_same_run(it) && ends_log(it))
}

/// Whether a later line of the same host says that its node service has started.
pub(crate) fn starts_after(cluster: &Cluster, host: Option<&str>, line: Span) -> bool {
    let is_later = |it: &LogFact| cluster.provenance.timing.follows(it.last_span, line) && it.name.as_deref() == host;
    cluster.logs_meaning("node-service-up").any(is_later)
}

/// Whether an installer reports its success further down in the same output.
pub(super) fn is_installed_after(cluster: &Cluster, line: Span) -> bool {
    let command = |line: Span| cluster.provenance.origin(line).map(|origin| (line.source, origin.command_line));
    cluster.logs_meaning("installer-done").any(|done| done.last_span > line && command(done.last_span) == command(line))
}

/// Whether a line was last logged just after its pod's containers started; `None` if the text does not date both.
pub(super) fn was_starting(cluster: &Cluster, pod: &ObjectRef, fact: &LogFact) -> Option<bool> {
    let started = cluster.pods.get(pod)?.containers.iter().filter_map(|container| Some(container.started.as_ref()?.value)).max()?;
    Some(fact.last?.0 - started.0 < STARTUP_SECS)
}

/// Whether the lines are one burst at the start of a log, after which the program continued.
fn is_startup_noise(cluster: &Cluster, fact: &LogFact, series: &Series) -> bool {
    let lines = fact.last_span.last.saturating_sub(fact.span.line) + 1;
    let starts_log = || cluster.log_around(fact.last_span).is_some_and(|log| fact.span.line < log.span.line + MIN_LINES_AFTER);
    series.lines_after >= MIN_LINES_AFTER && fact.count >= u64::from(lines) && starts_log()
}

/// Whether a pod has failed permanently, and another pod of its workload is healthy or has completed.
fn was_replaced<'a>(cluster: &'a Cluster, id: &ObjectRef) -> bool {
    let Some(pod) = cluster.pods.get(id).filter(|pod| pod.has_finished()) else { return false };
    // A pod's name begins with that of its Job, and the Jobs of a CronJob sort by the time of their schedule.
    let run = |pod: &'a Pod| split_last_part(&pod.id.name).map(|(job, _)| job).filter(|job| scheduled_run(job).is_some());
    let works = |other: &Pod| other.is_well() == Some(true) && (other.has_finished() || !pod.is_run());
    WorkloadId::of_replica(pod).replicas(cluster).any(|other| works(other) && run(other) >= run(pod))
}

/// Whether the namespace of the called webhook has been deleted: `https://hook.trial-7.svc:443/…`.
fn calls_deleted_webhook(cluster: &Cluster, message: &str) -> bool {
    let call = message.split_once("calling webhook").and_then(|(_, call)| call.split_once(".svc"));
    let namespace = call.and_then(|(service, _)| Some(service.rsplit_once('.')?.1));
    let listed = || cluster.scope.covering(&Kind::Namespace, None).is_some();
    namespace.is_some_and(|name| listed() && !cluster.others.contains_key(&ObjectRef::cluster_scoped(Kind::Namespace, name)))
}
