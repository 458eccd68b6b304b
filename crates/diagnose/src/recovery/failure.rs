//! The table: what has failed, what resolves it, and which output shows that. A row has both, so the printed check is the one that counts.

use std::collections::BTreeSet;

use porthole_base::span::Span;
use porthole_base::strings::split_last_part;
use porthole_base::time::HOUR_SECS;
use porthole_model::health::Health;
use porthole_model::identity::{WorkloadId, runs_pods, scheduled_run, whole_of};
use porthole_model::log_fact::LogText;
use porthole_model::pod::{BACK_OFF_CAP_SECS, Container};
use porthole_model::provenance::Origin;
use porthole_model::query::pods::{pod_reason, pod_status};
use porthole_model::traffic::{Flow, failures as count_failures};

use crate::prelude::*;
use crate::read::recency::{ended_ago, secs_to_outlive};
use crate::read::standing::is_old;
use crate::read::standing::requests::flows_of;
use crate::recovery::check::Output;
use crate::recovery::proof::runs::has_succeeded;
use crate::recovery::proof::{NewerOutputs, TestResult};
use crate::result::finding::{Confidence, Finding};

/// The kubelet's first pause before a restart. It doubles with each further one.
const FIRST_BACK_OFF_SECS: i64 = 10;

/// Other programs that send a request and print its result.
const CLIENTS: [&str; 7] = ["curl", "wget", "nc", "nslookup", "dig", "helm", "etcdctl"];

type Test<'a> = Box<dyn Fn(&NewerOutputs<'_>) -> TestResult + 'a>;

#[derive(Clone)]
pub(super) enum Failure<'a> {
    /// A pod could not start or become ready.
    Start(&'a Pod),
    /// A container crashed, or its pod was evicted.
    Crash(&'a Pod),
    /// The requests to a route failed or were slow in this pod's log.
    Requests(ObjectRef, &'a Flow),
    /// This pod logged an error on this line.
    Logged(ObjectRef, &'a LogText, Span),
    /// A Job, or a custom resource that runs once.
    Run(ObjectRef),
    /// A reference, a setting or a condition.
    Object(ObjectRef),
    /// The user's command.
    Command(&'a Origin),
    /// This command of kubectl, as any other would.
    Access(&'a Origin),
}

impl Failure<'_> {
    /// The outputs that would show that it is over, and the test that reads them.
    pub(super) fn row(&self) -> (Vec<Output<'_>>, Test<'_>) {
        use Output::{Access, Log, Object, Pods, Rerun};
        match self {
            Self::Start(pod) => (vec![Pods(&pod.id)], Box::new(|later| later.has_started(&pod.id))),
            Self::Crash(pod) => (vec![Pods(&pod.id)], Box::new(|later| later.has_longer_run(pod))),
            Self::Requests(pod, route) => (vec![Pods(pod), Log(pod)], Box::new(|later| later.has_successes(pod, route))),
            Self::Logged(pod, log, line) => (vec![Pods(pod), Log(pod)], Box::new(|later| later.has_clean_log(pod, log, *line))),
            Self::Run(id) if id.kind == Kind::Job => (vec![Pods(id), Object(id)], Box::new(|later| later.has_later_run(id))),
            Self::Run(id) => (vec![Object(id)], Box::new(|later| later.has_later_run(id))),
            Self::Object(id) if runs_pods(&id.kind) => (vec![Pods(id), Object(id)], Box::new(|later| later.has_sound_object(id))),
            Self::Object(id) => (vec![Object(id)], Box::new(|later| later.has_sound_object(id))),
            Self::Command(origin) => (vec![Rerun(origin)], Box::new(|later| later.has_successful_run(origin, true))),
            Self::Access(origin) => (vec![Access], Box::new(|later| later.has_successful_run(origin, false))),
        }
    }

    pub(super) fn test(&self, later: &NewerOutputs<'_>) -> TestResult {
        self.row().1(later)
    }

    pub(super) const fn is_of_requests(&self) -> bool {
        matches!(self, Self::Requests(..))
    }

    /// The pod whose log shows it.
    pub(super) const fn writer(&self) -> Option<&ObjectRef> {
        if let Self::Requests(pod, _) | Self::Logged(pod, ..) = self { Some(pod) } else { None }
    }
}

/// What fails for a finding, once for each workload among its first `limit` objects. Empty if no output could show its end.
pub(super) fn failures_of<'a>(cluster: &'a Cluster, finding: &Finding, limit: usize) -> Vec<Failure<'a>> {
    let subject = &finding.subject;
    let Some(line) = finding.evidence.iter().next().map(|first| first.span) else { return Vec::new() };
    if cluster.graph.spec(subject).is_some_and(|spec| spec.form == Form::Manifest) {
        return Vec::new();
    }
    let logged = cluster.log_around(line).and_then(|log| Some((writer_of(cluster, log)?, log)));
    if let Some(requests) = failing_requests(cluster, finding) {
        return vec![requests];
    }
    let is_shown = is_shown(cluster, subject);
    let is_of_run = logged.is_none() || cluster.provenance.is_of_previous_run(line);
    let mut families = BTreeSet::new();
    let mut failures = Vec::new();
    for id in finding.objects().take(limit).filter(|id| id.kind == subject.kind || !is_shown) {
        if !families.contains(&WorkloadId::of(id))
            && let Some(failure) = of_state(cluster, id, is_of_run)
        {
            families.insert(WorkloadId::of(id));
            failures.push(failure);
        }
    }
    if !failures.is_empty() {
        return failures;
    }
    let is_error = cluster.messages.iter().any(|message| message.span.has_line(line));
    // If it is certain why a name was not found, another command is needed, and this one will never succeed.
    let is_wrong_name = finding.confidence == Confidence::Certain
        && cluster.messages.iter().any(|message| message.span.has_line(line) && message.text.contains("\" not found"))
        && cluster.provenance.origin(line).is_some_and(|origin| origin.typed.is_read());
    match (logged, cluster.provenance.origin(line)) {
        // The log of a run that has ended can never change.
        (Some((pod, _)), _) if let Some(job) = scheduled_job(&pod) => vec![Failure::Run(job)],
        (Some((pod, log)), _) => vec![Failure::Logged(pod, log, line)],
        _ if finding.has_tag(Tag::WrongCommand) || is_wrong_name => Vec::new(),
        (_, Some(origin)) if is_error && (finding.has_tag(Tag::BlocksKubectl) || finding.has_tag(Tag::BlocksApi)) => {
            vec![Failure::Access(origin)]
        }
        (_, Some(origin)) if !origin.command.is_empty() && ((is_error && origin.typed.is_kubectl()) || is_answer(origin)) => {
            vec![Failure::Command(origin)]
        }
        _ if subject.kind == Kind::Cluster || subject.is_stand_in() => Vec::new(),
        _ => vec![Failure::Object(subject.clone())],
    }
}

/// The Job of a pod that a `CronJob` has started.
fn scheduled_job(pod: &ObjectRef) -> Option<ObjectRef> {
    let (job, _) = split_last_part(&pod.name).filter(|(job, _)| scheduled_run(job).is_some())?;
    Some(ObjectRef { kind: Kind::Job, namespace: pod.namespace.clone(), name: job.to_owned() })
}

/// Whether a command's output is its own short result. An installer's output without an error may only have been cut.
fn is_answer(origin: &Origin) -> bool {
    let command = &origin.typed;
    if !command.is_kubectl() {
        return CLIENTS.contains(&command.program.as_str());
    }
    command.has("raw") || !(command.is_read() || command.verb == "cluster-info")
}

pub(super) fn is_shown(cluster: &Cluster, id: &ObjectRef) -> bool {
    !cluster.sightings(id).is_empty()
}

/// The pod or workload that wrote a log; `None` for a journal.
pub(super) fn writer_of(cluster: &Cluster, log: &LogText) -> Option<ObjectRef> {
    let (namespace, name) = (cluster.log_namespace(log), log.name.as_deref()?);
    if let Some(pod) = cluster.pod_named(namespace, name) {
        return Some(pod.id.clone());
    }
    let is_of_pod = namespace.is_some() || cluster.provenance.origin(log.span).is_some_and(|origin| origin.typed.verb == "logs");
    is_of_pod.then(|| ObjectRef::pod(namespace, name)).filter(|pod| !pod.is_stand_in())
}

/// The route with the most failures, if the finding counts requests.
fn failing_requests<'a>(cluster: &'a Cluster, finding: &Finding) -> Option<Failure<'a>> {
    // A count may be led by the error that comes with it.
    let lines = finding.evidence.iter().take(if finding.has_tag(Tag::FailsRequests) { usize::MAX } else { 1 });
    for line in lines.map(|line| line.span) {
        let Some(pod) = cluster.log_around(line).and_then(|log| writer_of(cluster, log)) else { continue };
        let is_quoted =
            |flow: &&Flow| flow.requests.iter().any(|request| request.line.has_line(line) && (request.has_failed() || request.is_slow()));
        let Some(quoted) = flows_of(cluster, &pod).find(is_quoted).filter(|_| cluster.health(&pod) != Health::Harmed) else { continue };
        let routes = flows_of(cluster, &pod).filter(|flow| flow.route.is_some() && flow.backend == quoted.backend);
        let worst = routes.max_by_key(|flow| (is_quoted(flow) && !flow.slow_end().is_empty(), count_failures(&flow.requests)))?;
        return Some(Failure::Requests(pod, worst));
    }
    None
}

/// The failure that an object's own state shows. A ready pod has one only if the finding is about how its last run ended.
fn of_state<'a>(cluster: &'a Cluster, id: &ObjectRef, is_of_run: bool) -> Option<Failure<'a>> {
    let is_harmed = cluster.health(id) == Health::Harmed;
    let Some(pod) = cluster.pods.get(id).filter(|_| !id.is_stand_in()) else {
        if cluster.others.get(id).and_then(has_succeeded) == Some(false) && is_harmed && !id.is_stand_in() {
            return Some(Failure::Run(id.clone()));
        }
        // A repair replaces a revision.
        let whole = if id.kind == Kind::ReplicaSet { whole_of(cluster, id) } else { id.clone() };
        return (is_harmed && !id.is_stand_in()).then_some(Failure::Object(whole));
    };
    let has_exited = pod.state().has_run() && pod_status(pod) != "Running";
    let has_crashed = !pod_status(pod).starts_with("Init:")
        && (has_exited || pod_reason(pod) == "Evicted" || (pod.has_restarted() && !pod.state().is_waiting()));
    match (is_harmed || pod.is_well() == Some(false), has_crashed) {
        (true, false) => Some(Failure::Start(pod)),
        (true, true) => Some(Failure::Crash(pod)),
        (false, _) => (is_of_run && pod.has_restarted() && ended_ago(cluster, pod).is_none_or(|secs| !is_old(secs)) && !pod.merely_runs())
            .then_some(Failure::Crash(pod)),
    }
}

/// The kubelet's pause before the restart with this number. The first restart is immediate.
pub(super) fn back_off_secs(restart: u64) -> i64 {
    restart.checked_sub(2).map_or(0, |doublings| (FIRST_BACK_OFF_SECS << doublings.min(5)).min(BACK_OFF_CAP_SECS))
}

/// Whether the text gives a limit for the length of a crashed pod's runs.
pub(super) fn shows_run_time(pod: &Pod) -> bool {
    pod.age_secs.is_some() || pod.state() == PodState::CrashLooping || pod.containers.iter().any(|it| it.last_run_secs().is_some())
}

/// How long a crashed pod, or its replacement, must run to have clearly outlived its earlier runs.
pub(super) fn needed_run_secs(pod: &Pod) -> i64 {
    if let Some(secs) = pod.containers.iter().filter_map(Container::last_run_secs).max() {
        return secs_to_outlive(secs);
    }
    // A table gives only an upper bound. The kubelet forgets its back-off after twice the longest pause, so a loop has shorter runs.
    let restarts = pod.restart_count().min(10_000);
    let paused: i64 = (1..=restarts + 1).map(back_off_secs).sum();
    let average = pod.age_secs.as_ref().map_or(0, |age| (age.value - paused) / (restarts.cast_signed() + 1));
    secs_to_outlive(average).min(if pod.state() == PodState::CrashLooping { 2 * BACK_OFF_CAP_SECS } else { HOUR_SECS })
}

/// What must be shown to work for an incident.
pub(super) struct Needs<'a> {
    /// The failures of its root, with those of the same workload that the root's own test would not see.
    pub cause: Vec<Failure<'a>>,
    /// The failing requests among its effects, the nearest first. Any of them shows that users are served again.
    pub requests: Vec<Failure<'a>>,
}

impl<'a> Needs<'a> {
    /// `members` begins with the root.
    pub(super) fn new<'f>(cluster: &'a Cluster, mut members: impl Iterator<Item = &'f Finding>, limit: usize) -> Self {
        let mut needs = Self { cause: Vec::new(), requests: Vec::new() };
        let Some(root) = members.next() else { return needs };
        needs.cause = failures_of(cluster, root, limit);
        let is_logged = matches!(needs.cause[..], [Failure::Logged(..)]);
        // An object that the text does not show, such as a missing claim, may never exist.
        needs.cause.retain(|failure| !matches!(failure, Failure::Object(id) if id.kind != Kind::Pod && !is_shown(cluster, id)));
        // If only events blame an object that looks well, printing it again shows nothing. Its first effect is tested instead.
        let looks_well = |failure: &Failure<'_>| matches!(failure, Failure::Object(id) if cluster.health(id) != Health::Harmed);
        let is_untestable = needs.cause.is_empty() || (needs.cause.iter().all(looks_well) && rests_on_events(cluster, root));
        let mut of_effects = Vec::new();
        let workload = WorkloadId::of(&root.subject);
        for effect in members.take(limit).filter(|effect| effect.severity > Severity::Info) {
            let is_own = WorkloadId::of(&effect.subject).is_same(workload);
            for failure in failures_of(cluster, effect, limit) {
                match failure {
                    Failure::Requests(ref pod, _) if !(is_logged && is_own && WorkloadId::of(pod).is_same(workload)) => {
                        needs.requests.push(failure);
                    }
                    Failure::Requests(..) | Failure::Start(_) | Failure::Crash(_) if is_own => of_effects.push(failure),
                    Failure::Object(ref id) if cluster.health(id) != Health::Harmed => {}
                    _ if is_untestable && of_effects.is_empty() => of_effects.push(failure),
                    _ => {}
                }
            }
        }
        if is_untestable && !of_effects.is_empty() {
            needs.cause.clear();
        }
        needs.cause.extend(of_effects);
        if needs.cause.iter().any(Failure::is_of_requests) {
            needs.requests.clear();
        }
        needs
    }
}

/// A controller may also log what it has reported in an event.
fn rests_on_events(cluster: &Cluster, finding: &Finding) -> bool {
    let Some(first) = finding.evidence.iter().next() else { return false };
    finding.first_seen_secs.is_some() && (finding.log_line.is_none() || cluster.is_in_event(first.span))
}
