//! A container keeps crashing.

use std::collections::{BTreeMap, BTreeSet};

use porthole_base::i18n::thousands;
use porthole_base::span::{Seen, Span};
use porthole_base::strings::{truncate, without_generated};
use porthole_catalogue::complaint::tells_of_failure;
use porthole_catalogue::container_start;
use porthole_model::identity::WorkloadId;
use porthole_model::object_ref::CONTAINER_NAME;
use porthole_model::pod::{Container, MIN_RESTARTS};
use porthole_model::query::pods::{pod_reason, pod_status};
use porthole_model::query::workload::{Group, groups_by, replica_set};

use crate::families::container_start::{explain_start_error, start_error};
use crate::families::jobs::is_job_finished;
use crate::families::last_run::{back_off_secs, probe_in_time};
use crate::families::log_findings::{quote_error, worst_line};
use crate::families::refused_pods::between;
use crate::families::termination::{exit_code_meaning, exit_meaning, fix_for_log, has_placeholder_code, out_of_memory, shorten_message};
use crate::prelude::*;
use crate::read::innermost_error::headline;
use crate::read::recency::ended_ago;
use crate::read::standing::is_old;
use crate::texts::rules_crashloop as texts;

pub(super) const RULE: Rule = Rule {
    summary: texts::summary(),
    needs: "kubectl get pods",
    depth: Depth::State,
    phases: &[Phase::Run],
    restates: &[
        "container-program-missing",
        "container-argument-as-program",
        "container-program-not-executable",
        "mount-file-over-directory",
        "limit-below-runtime",
        "container-start-refused",
    ],
    site: &[Site::Pod],
    check,
    ..Rule::DEFAULT
};

const MAX_REASON_CHARS: usize = 120;
/// Pods that failed earlier are leftovers that nobody has deleted.
const TODAY_SECS: i64 = 86_400;

/// Whether the pod's containers are never restarted.
fn never_restarts(pod: &Pod) -> bool {
    pod_status(pod).ends_with("Error") && pod.fields.get("restartPolicy").is_some_and(|it| it.value == "Never")
}

fn crashing(pod: &Pod) -> bool {
    let static_pod = pod.component.as_ref().is_some_and(|it| it.role.is_core());
    let restarts = pod.restart_count();
    !static_pod
        && !never_restarts(pod)
        && match pod_reason(pod) {
            _ if matches!(pod.state(), PodState::CrashLooping | PodState::CannotStart) => true,
            "Error" => restarts >= MIN_RESTARTS || pod_status(pod) == "Init:Error",
            "Running" => restarts >= MIN_RESTARTS && pod.containers.iter().any(runs_again),
            _ => pod.keeps_completing(),
        }
}

/// Whether a container is running between two crashes: it is not ready, its last run failed, and no readiness probe explains that.
fn runs_again(it: &Container) -> bool {
    let is = |state: &Option<Seen<String>>| state.as_ref().is_some_and(|it| it.value == "Running");
    let failed = it.exit_code.as_ref().is_some_and(|code| code.value != 0);
    is(&it.state)
        && !it.init
        && failed
        && it.ready.as_ref().is_some_and(|it| !it.value)
        && (!it.probes.contains_key("Readiness") || follows_back_off(it))
}

fn follows_back_off(container: &Container) -> bool {
    container.started.as_ref().is_some_and(|started| back_off_secs(container, started.value).is_some())
}

/// Whether a container with a readiness probe has outlived its last run. The probe is then why it is not ready.
fn has_outlived(cluster: &Cluster, pod: &Pod) -> bool {
    let Some(now) = &cluster.now else { return false };
    let mut running = pod.containers.iter().filter(|container| runs_again(container));
    running.all(|container| container.probes.contains_key("Readiness") && back_off_secs(container, now.value).is_none())
}

/// Whether the pod has failed recently, possibly permanently as Job pods do.
fn gave_up(input: &Input<'_>, pod: &Pod) -> bool {
    let recent = pod.age_secs.as_ref().is_none_or(|it| it.value < TODAY_SECS);
    (pod_status(pod) == "Error" || never_restarts(pod)) && recent && pod.stated_reason().is_none() && !is_job_finished(input, pod)
}

/// Groups pods whose container has just failed with those that wait for the next start.
fn alike(pod: &Pod) -> &str {
    if matches!(pod_reason(pod), "Error" | "Running" | "Completed") && crashing(pod) { "CrashLoopBackOff" } else { pod_reason(pod) }
}

fn check(input: &Input<'_>) -> Vec<Candidate> {
    let long_ago = |pod: &Pod| pod_status(pod) == "Running" && (ended_ago(input, pod).is_some_and(is_old) || has_outlived(input, pod));
    // The kubelet restarts the containers of a Deployment. Beside evicted replicas, one that stays in Error was evicted too.
    let excuses = |other: &Pod| other.is_well() == Some(true) || pod_status(other) == "Evicted" && replica_set(other).is_some();
    let mut excused = BTreeMap::new();
    let mut is_excused = |pod| {
        let workload = WorkloadId::of_replica(pod);
        *excused.entry(workload).or_insert_with(|| workload.replicas(input).any(excuses))
    };
    let pods = input.noteworthy_pods().filter(|pod| crashing(pod) && !long_ago(pod) || gave_up(input, pod) && !is_excused(pod));
    let groups = groups_by(pods.filter(|pod| !input.is_replaced(pod)).collect(), alike);
    let logs = Logs::new(input);
    groups.iter().map(|group| finding(input, group, &logs)).collect()
}

/// The container that fails: one that waits or has exited, init containers first.
fn culprit(pod: &Pod) -> Option<&Container> {
    let waits = |it: &&Container| {
        it.state.as_ref().is_some_and(|state| state.value != "Running")
            && it.exit_code.as_ref().is_some_and(|code| !it.init || code.value != 0)
    };
    let failed = pod.containers.iter().filter(waits).chain(pod.containers.iter().filter(|it| it.exit_code.is_some() && !it.init));
    failed.min_by_key(|container| has_placeholder_code(container))
}

/// The memory limit of a container that was killed, although it has no probe that could make the kubelet kill it.
fn only_killer<'a>(pod: &'a Pod, container: &'a Container, exit_code: i64) -> Option<&'a Seen<String>> {
    let has_probe = ["Liveness", "Startup"].iter().any(|probe| container.probes.contains_key(probe));
    pod.memory_limit(container).filter(|_| exit_code == 137 && !has_probe && !out_of_memory(container) && !has_placeholder_code(container))
}

fn finding(input: &Input<'_>, group: &Group<'_>, logs: &Logs<'_>) -> Candidate {
    let pod = group.first;
    let count = group.pods().filter_map(|pod| pod.restarts.as_ref()).map(|it| it.value.count).max();
    let note = if count.is_some() { Wording::Empty } else { say!(note_kubelet_message) };
    let mut evidence = group.quote(note);
    let init = pod.is_blocked_by_init();
    let once = !crashing(pod);
    let (mut why, mut fix) = (
        if once {
            say!(why_container_exited)
        } else if init {
            say!(why_init_container)
        } else {
            say!(why_container_starts)
        },
        say!(fix_read_log),
    );
    let failed_start = input.status_before_back_off(pod).filter(|status| PodState::of(&status.value) == PodState::CannotStart);
    if let Some(status) = failed_start {
        evidence = evidence.and(status.span, Wording::Empty);
    }
    let never = pod.state() == PodState::CannotStart || failed_start.is_some();
    if never {
        why = say!(why_runtime_could);
        fix = say!(fix_check_message);
    }
    let mut is_explained = never;
    let failed = group.pods().find_map(culprit);
    if let Some((container, code)) = failed.and_then(|it| Some((it, it.exit_code.as_ref()?))) {
        let name = if container.name == CONTAINER_NAME { say!(container) } else { say!(container_name, name = container.name) };
        evidence = evidence.and(code.span, say!(note_how_exited, name));
        why = say!(why_last_run, name, code = code.value);
        if !out_of_memory(container) {
            let meaning = exit_meaning(container, code.value);
            (why, fix) = (why.then(&meaning.why.wording()), meaning.fix.wording());
        }
        if let Some(limit) = only_killer(pod, container, code.value) {
            evidence = evidence.and(limit.span, say!(note_memory_limit));
            why = say!(why_last_run, name, code = code.value).then(&say!(why_memory_limit, limit = limit.value));
            fix = say!(fix_memory_limit, limit = limit.value);
        }
        if let Some(((probe, line), secs)) = probe_in_time(container).zip(container.last_run_secs()) {
            evidence = evidence.and(line.span, say!(note_probe));
            why = say!(why_last_run, name, code = code.value).then(&say!(why_probe_in_time, secs, probe = probe_name(probe)));
            fix = say!(fix_probe_in_time);
        }
        is_explained = true;
    }
    // Another output shows it between two starts: it exited without an error.
    let completed = |pod: &Pod| {
        let now = pod.status.as_ref().filter(|it| it.value == "Completed").map(|it| it.span);
        now.or_else(|| {
            input
                .changes
                .iter()
                .find(|it| it.object == pod.id && it.field == "STATUS" && it.from.value == "Completed")
                .map(|it| it.from.span)
        })
    };
    if failed.and_then(|it| it.exit_code.as_ref()).is_none()
        && let Some(seen) = group.pods().find_map(completed)
    {
        evidence = evidence.and(seen, say!(note_completed_run));
        (why, fix) = (exit_code_meaning(0).why.wording(), exit_code_meaning(0).fix.wording());
        is_explained = true;
    }
    let log_on_node = unread(logs, &pod.id);
    let mut last_words = None;
    let mut has_last_run = false;
    let refused = group.pods().find_map(|it| start_error(input, it));
    let what = if let Some(refused) = &refused {
        evidence = evidence.and(refused.span, say!(note_runtime_message));
        let (what, because, start_fix) = explain_start_error(&refused.value);
        (why, fix) = (because, start_fix);
        Some(what)
    } else if let Some(message) = failed.and_then(termination_message) {
        evidence = evidence.and(message.span, say!(note_termination_message));
        why = why.then(&say!(why_termination_message, message = shorten_message(&message.value)));
        last_words = Some(truncate(headline(last_error_line(&message.value)).trim(), MAX_REASON_CHARS));
        None
    } else if let Some(log) = group.pods().find_map(|pod| worst_line(input, &pod.id)) {
        why = why.then(&quote_error(input, log, &mut evidence));
        fix = fix_for_log(input, log);
        None
    } else {
        let end = end_of_log(input, group, failed).filter(|_| log_on_node.is_none());
        if !is_explained {
            why = why.then(&if end.is_some() { say!(why_log_ends) } else { say!(why_input_not) });
        }
        let has_log = group.pods().any(|pod| logs.shown.contains(pod.id.name.as_str())) && log_on_node.is_none();
        // The advice for an exit without a more specific code is to read the log.
        if has_log && (!is_explained || fix == exit_code_meaning(2).fix.wording()) {
            fix = if end.is_some() { say!(fix_read_end) } else { say!(fix_check_changed) };
        }
        if let Some((name, lines)) = end {
            evidence = evidence.and(lines, say!(note_end_of_log, name));
            // During a back-off, the log is already that of the run that failed.
            has_last_run = pod.state() == PodState::CrashLooping && pod.ready.as_ref().is_some_and(|ready| ready.value.total == 1) && !init;
        }
        None
    };
    let name = pod.id.name.as_str();
    let of = namespace_flag(&pod.id);
    // Without `-c` kubectl takes the pod's first main container, which waits for the init containers.
    // `--all-containers` stops at the first that has no log yet.
    let which = match failed.filter(|it| it.init || pod.containers.len() > 1) {
        Some(it) if once => command!(" -c {name}", name = it.name),
        Some(it) => command!(" -c {name} --previous", name = it.name),
        None if let Some(name) = named_in_events(input, pod).filter(|_| !once && pod.containers.len() != 1) => {
            command!(" -c {name} --previous", name)
        }
        None if pod.ready.as_ref().is_some_and(|it| it.value.total > 1) && !init && !once => {
            command!(" --all-containers --ignore-errors --previous")
        }
        None if init => command!(" --all-containers --ignore-errors"),
        None if once => Command::default(),
        None => command!(" --previous"),
    };
    let log = command!("kubectl logs{of} {name}{which} --tail=50", of, name, which).suggest(say!(shows_last_log));
    let log = log_on_node.unwrap_or(log);
    let describe = command!("kubectl describe pod{of} {name}", of, name).suggest(say!(shows_exit_code));
    let title =
        last_words.into_iter().fold(title(group, failed, what, count, never), |title, words| title.with_reason(Wording::Value(words)));
    Candidate::with_severity(if once { Severity::Warning } else { Severity::Critical }, title)
        .confidence(if pod_reason(pod) == "Running" { Confidence::Likely } else { Confidence::Certain })
        .about(&pod.id)
        .also(group.also())
        .why(why)
        .fix(fix)
        .steps(if never || has_last_run { vec![describe] } else { vec![log, describe] })
        .proof(evidence)
}

/// The pod and last lines of a log that the user has chosen: of a failing pod, or of one that its workload has replaced since.
fn end_of_log<'a>(input: &'a Input<'_>, group: &Group<'_>, failed: Option<&Container>) -> Option<(&'a str, Span)> {
    let first = &group.first.id;
    let is_replaced = |name: &str| {
        without_generated(name, true) == first.workload().1
            && !input.pods.contains_key(&ObjectRef { name: name.to_owned(), ..first.clone() })
    };
    let is_sidecar =
        |name: &str| failed.is_some_and(|failed| failed.name != name) && group.first.containers.iter().any(|it| it.name == name);
    input.end_of_chosen_log(|name, log| {
        (is_replaced(name) || group.pods().any(|pod| pod.id.name == name))
            && input.may_share_namespace(log, first)
            && !log.program.as_deref().is_some_and(is_sidecar)
    })
}

/// The container that the kubelet backs off from.
fn named_in_events<'a>(input: &'a Input<'_>, pod: &Pod) -> Option<&'a str> {
    input.events_about(&pod.id).find_map(|event| container_start::container(&event.message))
}

/// What the program wrote to its termination log, or the end of its output.
fn termination_message(container: &Container) -> Option<&Seen<String>> {
    let ends = [(&container.message, &container.reason), (&container.last_message, &container.last_reason)];
    let mut failures = ends.into_iter().filter(|(_, reason)| reason.as_ref().is_some_and(|it| it.value == "Error"));
    failures.find_map(|(message, _)| message.as_ref().filter(|it| it.value.contains(char::is_alphabetic)))
}

fn probe_name(key: &str) -> Wording {
    if key == "Startup" { say!(startup_probe) } else { say!(liveness_probe) }
}

/// The logs that the user has asked for.
struct Logs<'a> {
    /// The names of the pods whose log is in the text.
    shown: BTreeSet<&'a str>,
    /// For a namespace and a pod, the text of kubectl's error before and after the path of its log.
    failed: BTreeMap<(&'a str, &'a str), (&'a str, &'a str)>,
}

impl<'a> Logs<'a> {
    fn new(input: &'a Input<'_>) -> Self {
        let mut logs = Self { shown: BTreeSet::new(), failed: BTreeMap::new() };
        logs.shown.extend(input.names_with_log());
        for (before, path) in input.answers().filter_map(|it| it.text.split_once("/containerLogs/")) {
            if let Some((namespace, rest)) = path.split_once('/')
                && let Some((pod, after)) = rest.split_once('/')
            {
                logs.failed.entry((namespace, pod)).or_insert((before, after));
            }
        }
        logs
    }
}

/// How to read the log where the text shows that `kubectl logs` fails, because the API server cannot reach the kubelet.
/// Source: kubernetes/kubernetes, `pkg/registry/core/pod/strategy.go`, `LogLocation`.
fn unread(logs: &Logs<'_>, pod: &ObjectRef) -> Option<Suggestion> {
    let (before, after) = *logs.failed.get(&(pod.namespace.as_deref().unwrap_or("default"), pod.name.as_str()))?;
    let host = between(before, "https://", ":")?;
    let container = after.split(['?', ':', '"']).next()?;
    let command = command!("crictl logs --tail=50 $(crictl ps --all --quiet --name {container} | head -n 1)", container);
    Some(command.suggest_on(host, say!(shows_log_read)))
}

/// A termination message can be the end of a log, where a stack trace or the shutdown follows the error.
fn last_error_line(message: &str) -> &str {
    let mut lines = message.trim().lines().rev();
    lines.clone().find(|line| tells_of_failure(line) && !line.trim_start().starts_with("at ")).or_else(|| lines.next()).unwrap_or_default()
}

fn title(group: &Group<'_>, failed: Option<&Container>, refused: Option<Wording>, count: Option<u64>, never_ran: bool) -> Wording {
    let name = group.title_name();
    if let Some(what) = refused {
        let start = group.one_or_several(say!(title_cannot_start, name), |n, workload| say!(title_pods_cannot, n, workload));
        return start.followed_by(what);
    }
    if !crashing(group.first) {
        return group.one_or_several(say!(title_exited_error, name), |n, workload| say!(title_pods_exited, n, workload));
    }
    if never_ran {
        return group.one_or_several(say!(title_no_start, name), |n, workload| say!(title_pods_no_start, n, workload));
    }
    let one = if !group.first.is_blocked_by_init() {
        match failed.filter(|container| container.sidecar) {
            Some(sidecar) => say!(sidecar_crash_looping, name, sidecar = sidecar.name),
            None => say!(crash_looping, name),
        }
    } else if let Some(init) = failed.filter(|it| it.init) {
        say!(cannot_start_init_init, name, init = init.name)
    } else {
        say!(cannot_start_init, name)
    };
    let title = group.one_or_several(one, |n, workload| say!(title_pods_crash, n, workload));
    // Events alone do not show the number of restarts.
    let Some(count) = count.filter(|it| *it > 0) else { return title };
    let one = count == 1;
    let count = thousands(count);
    let times = if one {
        say!(restart)
    } else if group.rest.is_empty() {
        say!(restarts, count)
    } else {
        say!(up_restarts, count)
    };
    title.followed_by(times)
}
