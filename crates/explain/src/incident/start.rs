//! How far a pod's startup got.
//!
//! The steps follow the kubelet's order. Source: kubernetes, `pkg/kubelet/kubelet.go` (`SyncPod` waits for the volumes, then calls the
//! runtime) and `pkg/kubelet/kuberuntime` (`SyncPod` creates the sandbox with its network and runs the init containers, `startContainer`
//! pulls the image, creates the container and starts it).

use std::cmp::Reverse;

use porthole_base::i18n::{Phrase, Text, thousands};
use porthole_base::kind::Kind;
use porthole_base::order::SharedSort;
use porthole_base::phrase;
use porthole_base::pod_status::PodState;
use porthole_base::pod_status::STARTING_SECS;
use porthole_base::span::Span;
use porthole_catalogue::probe::Probe;
use porthole_diagnose::read::standing::is_old;
use porthole_diagnose::result::finding::Finding;
use porthole_model::cluster::Cluster;
use porthole_model::object_ref::ObjectRef;
use porthole_model::pod::{Container, Pod};
use porthole_model::query::pods::pod_status;
use porthole_model::statement::{Carrier, Statement, statements_about};

use crate::incident::stage::{STAGES, Stage, failed_stage};
use crate::incident::{Form, Group, Item, State, dependencies};
use crate::words::ago;

/// Event and condition reasons, each with its stage and whether it indicates a failure.
const REASONS: &[(&str, Stage, bool)] = &[
    // Reported on the workload that creates the pod.
    ("FailedCreate", Stage::Accepted, true),
    ("Scheduled", Stage::Scheduled, false),
    ("FailedScheduling", Stage::Scheduled, true),
    ("Unschedulable", Stage::Scheduled, true),
    ("FailedAttachVolume", Stage::Volumes, true),
    ("FailedMount", Stage::Volumes, true),
    ("FailedMapVolume", Stage::Volumes, true),
    ("FailedCreatePodSandBox", Stage::Network, true),
    ("NetworkNotReady", Stage::Network, true),
    ("AddedInterface", Stage::Network, false),
    ("Pulled", Stage::Image, false),
    ("Created", Stage::Configured, false),
    ("Started", Stage::Started, false),
    ("Unhealthy", Stage::Ready, true),
];

/// Fragments of kubelet errors, each with the stage that failed. The log names the stage last:
/// `failed to "StartContainer" … with ImagePullBackOff`.
const ERROR_FRAGMENTS: &[(&str, Stage)] = &[
    ("nodes are available", Stage::Scheduled),
    ("MountVolume", Stage::Volumes),
    ("AttachVolume", Stage::Volumes),
    ("mount volumes", Stage::Volumes),
    ("unmounted volumes", Stage::Volumes),
    ("CreatePodSandbox", Stage::Network),
    ("pod sandbox", Stage::Network),
    ("network is not ready", Stage::Network),
    ("ImagePull", Stage::Image),
    ("pull image", Stage::Image),
    ("pulling image", Stage::Image),
    ("InvalidImageName", Stage::Image),
    ("ErrImageNeverPull", Stage::Image),
    ("CreateContainer", Stage::Configured),
    ("couldn't find key", Stage::Configured),
    ("runAsNonRoot", Stage::Configured),
    ("configmap \"", Stage::Configured),
    ("secret \"", Stage::Configured),
    ("CrashLoopBackOff", Stage::StaysUp),
    ("restarting failed container", Stage::StaysUp),
    ("OCI runtime", Stage::Started),
    ("RunContainerError", Stage::Started),
];

/// The stage that a statement about a pod refers to, and whether it reports a failure.
pub fn stage_of(it: &Statement<'_>) -> Option<(Stage, bool)> {
    let reason = it.reason.unwrap_or_default();
    if Probe::that_failed(it.text).is_some_and(|probe| probe != Probe::Readiness) {
        return Some((Stage::StaysUp, true));
    }
    if let Some((_, stage, fails)) = REASONS.iter().find(|(of, ..)| *of == reason) {
        return Some((*stage, *fails));
    }
    // A container that writes a log must have started.
    if it.carrier == Carrier::Log && !it.program.is_some_and(|it| it.starts_with("kubelet")) {
        return Some((Stage::Started, false));
    }
    // These events have the words of the matching error, and one volume's success does not complete the stage.
    if reason.starts_with("Successful") {
        return None;
    }
    let (_, stage) = ERROR_FRAGMENTS.iter().find(|(words, _)| reason.contains(words) || it.text.contains(words))?;
    Some((*stage, true))
}

/// A pod's progress. Stages before `from` are done, stages after `to` are not reached, and those in between are unknown.
struct Progress {
    from: Stage,
    to: Stage,
    /// Whether it is known to fail at `to`.
    fails: bool,
}

const fn at(stage: Stage) -> Progress {
    Progress { from: stage, to: stage, fails: true }
}

/// Derives a pod's progress from its STATUS, if possible. `fails` is the stage of its newest error. Source of the statuses: kubelet,
/// `images/types.go` and `kuberuntime`; for pods that a node rejects, `lifecycle/predicate.go`.
fn progress(pod: &Pod, fails: Option<Stage>) -> Option<Progress> {
    let status = pod_status(pod);
    let reported = |least: Stage| fails.filter(|stage| (least..=Stage::Network).contains(stage)).map(at);
    let between = |from: Stage| Progress { from, to: Stage::Configured, fails: false };
    let connected = pod.conditions.get("PodReadyToStartContainers").is_some_and(|it| it.value.status == "True");
    Some(match pod.state() {
        // STATUS already shows `Init:0/N` before the sandbox exists.
        _ if status.starts_with("Init:") => {
            let has_sandbox = connected
                || pod.ip.is_some()
                || !status.starts_with("Init:0/")
                || pod.has_restarted()
                || pod.containers.iter().any(is_running);
            let from = if has_sandbox { Stage::Init } else { Stage::Volumes };
            reported(Stage::Volumes).filter(|_| !connected).unwrap_or(Progress { from, ..at(Stage::Init) })
        }
        PodState::Pending if pod.node.is_none() && fails <= Some(Stage::Scheduled) => at(Stage::Scheduled),
        PodState::Rejected => at(Stage::Scheduled),
        PodState::Creating if connected || status == "PodInitializing" => between(Stage::Image),
        PodState::Pending | PodState::Creating => reported(Stage::Volumes).unwrap_or(between(Stage::Volumes)),
        PodState::CannotPull => at(Stage::Image),
        PodState::CannotConfigure => at(Stage::Configured),
        PodState::CannotStart | PodState::HookFailed => at(Stage::Started),
        PodState::Stopped if status == "Evicted" => Progress { from: Stage::Volumes, ..at(Stage::StaysUp) },
        PodState::CrashLooping if pod.containers.iter().any(could_not_start) => at(Stage::Started),
        // Without the reason of the last exit, the command may never have run.
        PodState::CrashLooping if pod.containers.iter().all(|container| container.last_reason.is_none()) => {
            Progress { from: Stage::Started, ..at(Stage::StaysUp) }
        }
        PodState::CrashLooping | PodState::Exited | PodState::Completed => at(Stage::StaysUp),
        PodState::Running if fails == Some(Stage::StaysUp) && pod.has_restarted() => at(Stage::StaysUp),
        PodState::Running => Progress { fails: pod.is_ready() == Some(false), ..at(Stage::Ready) },
        _ => return None,
    })
}

fn is_running(container: &Container) -> bool {
    container.state.as_ref().is_some_and(|state| state.value == "Running")
}

fn could_not_start(container: &Container) -> bool {
    container.last_reason.as_ref().is_some_and(|reason| matches!(reason.value.as_str(), "StartError" | "ContainerCannotRun"))
}

/// The groups for a pod: startup stages, dependencies, dependents and other affected pods. Empty if no stage needs attention.
pub(crate) fn groups(cluster: &Cluster, id: &ObjectRef, finding: &Finding) -> Vec<Group> {
    let (pod, statements) = sources(cluster, id);
    let mut items = Vec::new();
    let mut failed = None;
    let states = states(pod, &statements, failed_stage(finding, id));
    let fails = states.iter().any(|it| it.state == State::Failed);
    for StageState { stage, name, what, state } in states {
        let mut item = Item::new(state, name.phrase());
        item.why = what.phrase();
        item.notes = pod.filter(|_| state != State::NotShown).map_or_default(|pod| notes(pod, stage, state));
        if state == if fails { State::Failed } else { State::Look } {
            let errors = || statements.iter().filter(|it| stage_of(it) == Some((stage, true)));
            // Prefer the error that the diagnosis quotes: the newest may only report the back-off.
            let quoted = errors().find(|it| finding.evidence.iter().any(|of| of.span == it.span));
            let error = quoted.or_else(|| errors().next());
            if stage != Stage::StaysUp || item.notes.is_empty() {
                item.notes.extend(errors().next().and_then(attempts));
            }
            item.why = pod.and_then(by_kubelet).or_else(|| pod.and_then(|pod| crash_loop(pod, stage))).unwrap_or(item.why);
            let line = pod.and_then(|pod| ended(pod, stage)).or(error.map(|it| it.span));
            item.line = line.or_else(|| finding.evidence.iter().next().map(|it| it.span));
            failed = Some((stage, error.map_or("", |it| it.text)));
        }
        items.push(item);
    }
    if failed.is_none() && !items.iter().any(|it| it.state == State::Waits) {
        return Vec::new();
    }
    let title = if id.is_stand_in() || id.kind != Kind::Pod {
        phrase!("Pod startup", "Pod 启动过程")
    } else {
        phrase!("Pod startup: {pod}", "Pod 启动过程：{pod}", pod = id.name)
    };
    let mut groups = vec![Group { title, form: Form::Steps, items }];
    groups.extend(dependencies::groups(cluster, id, pod, failed));
    groups
}

/// A pod if it has a state of its own, and the statements about it.
pub fn sources<'a>(cluster: &'a Cluster, id: &ObjectRef) -> (Option<&'a Pod>, Vec<Statement<'a>>) {
    let mut statements = statements_about(cluster, id);
    // Newest first. For equal ages, later in the text comes first.
    statements.order_by_key(|it| (it.age_secs.unwrap_or(i64::MAX), Reverse(it.span)));
    let of_event = |span: &Span| statements.iter().any(|it| it.carrier == Carrier::Event && it.span == *span);
    // An event proves only its own stage, so ignore a pod that is known from events alone.
    let pod = cluster.pods.get(id).filter(|pod| pod.sightings.iter().any(|it| !of_event(it)));
    (pod, statements)
}

pub struct StageState {
    pub stage: Stage,
    pub name: Text,
    /// What happens in this stage.
    pub what: Text,
    pub state: State,
}

/// The stages of a pod with their states. `pod` is `None` if only events are known. `statements` must be sorted newest first.
/// The `diagnosed` stage is the one that fails, even if the pod's STATUS suggests another.
pub fn states(pod: Option<&Pod>, statements: &[Statement<'_>], diagnosed: Option<Stage>) -> Vec<StageState> {
    let error = statements.iter().find(|it| stage_of(it).is_some_and(|(_, fails)| fails));
    // A readiness probe also fails after each kill, so its error is often the newest.
    let is_killed = |pod: &Pod| pod_status(pod) == "Running" && statements.iter().any(|it| stage_of(it) == Some((Stage::StaysUp, true)));
    let mut progress = pod.and_then(|pod| {
        progress(pod, if is_killed(pod) { Some(Stage::StaysUp) } else { error.and_then(stage_of).map(|(stage, _)| stage) })
    });
    // The kubelet pulls images only after it has set up the volumes and the network.
    if let Some((progress, pulling)) = progress.as_mut().zip(statements.first())
        && pulling.reason == Some("Pulling")
        && pod.is_some_and(|pod| pod_status(pod) == "ContainerCreating")
    {
        *progress = Progress { fails: pulling.age_secs.is_some_and(|secs| secs >= STARTING_SECS), ..at(Stage::Image) };
    }
    // An init container goes through the later stages too.
    if let Some((progress, stage)) = progress.as_mut().zip(diagnosed).filter(|(own, stage)| own.to != Stage::Init || *stage < Stage::Init) {
        *progress = Progress { from: progress.from.min(stage), ..at(stage) };
    }
    // The kubelet checks the node's network before it mounts volumes.
    if let Some(progress) =
        progress.as_mut().filter(|current| current.to == Stage::Network && error.is_some_and(|it| it.reason == Some("NetworkNotReady")))
    {
        progress.from = Stage::Volumes;
    }
    let serves = pod.is_some_and(|pod| pod_status(pod) == "Running" && pod.is_ready() == Some(true));
    let restarted_recently = pod.is_some_and(has_restarted_recently);
    let ended = pod.is_some_and(|pod| pod.containers.iter().any(|it| it.exit_code.is_some() || it.last_reason.is_some()));
    let has_init =
        pod.is_some_and(|pod| pod.containers.iter().any(|it| it.init)) || progress.as_ref().is_some_and(|it| it.to == Stage::Init);
    let state = |stage: Stage| {
        let reported_failure = statements.iter().filter_map(stage_of).find(|(of, _)| *of == stage).map(|(_, fails)| fails);
        match &progress {
            Some(it) if stage == Stage::StaysUp && (restarted_recently || reported_failure == Some(true)) && it.from > stage => State::Look,
            Some(_) if serves => {
                if reported_failure == Some(true) {
                    State::Look
                } else {
                    State::Done
                }
            }
            Some(it) if stage < it.from => State::Done,
            Some(it) if stage > it.to => State::Waits,
            Some(it) if stage == it.to && it.fails => State::Failed,
            Some(_) if stage == Stage::Started && reported_failure == Some(false) => State::Done,
            Some(_) => State::NotShown,
            None if reported_failure.is_none() && is_implied(stage, statements) => State::Done,
            // Only the container's exit status was pasted.
            None if stage == Stage::StaysUp && ended => State::Failed,
            None => reported_failure.map_or(State::NotShown, |fails| if fails { State::Failed } else { State::Done }),
        }
    };
    let steps = STAGES.into_iter().filter(|(stage, ..)| *stage != Stage::Init || has_init);
    steps.map(|(stage, name, what)| StageState { stage, name, what, state: state(stage) }).collect()
}

/// A statement about a later stage shows those that come before all containers. The kubelet checks the node's network before the volumes.
fn is_implied(stage: Stage, statements: &[Statement<'_>]) -> bool {
    let reports = || statements.iter().filter_map(stage_of);
    let is_passed = reports().any(|(later, fails)| later > stage && !(fails && (later, stage) == (Stage::Network, Stage::Volumes)));
    stage < Stage::Init && is_passed && !reports().any(|(earlier, fails)| fails && earlier < stage)
}

fn has_restarted_recently(pod: &Pod) -> bool {
    match pod.restarts.as_ref().and_then(|restarts| restarts.value.last_ago_secs) {
        Some(ago) => !is_old(ago),
        None => pod.restarts_hourly(),
    }
}

/// The explanation for a pod that the kubelet evicted or rejected, at any stage.
fn by_kubelet(pod: &Pod) -> Option<Phrase> {
    let status = pod_status(pod);
    if status == "Evicted" {
        return Some(phrase!("The kubelet evicted the pod to reclaim node resources.", "kubelet 为回收节点资源而驱逐了该 Pod。"));
    }
    let refused = status.starts_with("OutOf") || matches!(status, "UnexpectedAdmissionError" | "NodeAffinity" | "NodePorts");
    refused.then(|| {
        phrase!(
            "The pod was assigned to a node, but the kubelet's admission check rejected it.",
            "Pod 已分配到节点，但未通过 kubelet 的准入检查。"
        )
    })
}

/// The explanation of the failed step for a crash-looping pod.
fn crash_loop(pod: &Pod, stage: Stage) -> Option<Phrase> {
    (stage == Stage::StaysUp && pod_status(pod) == "CrashLoopBackOff").then(|| {
        phrase!(
            "The container starts, then exits. The kubelet restarts it with a growing delay, by default up to 5 minutes.",
            "容器启动后又退出。kubelet 会将其重启，间隔逐次加长，默认最长 5 分钟。"
        )
    })
}

/// The number of attempts and the time of the last one. An age of zero is omitted, since it may only mark the newest pasted event.
fn attempts(it: &Statement<'_>) -> Option<Phrase> {
    let last = it.age_secs.filter(|it| *it > 0).map(ago);
    let n = thousands(it.count);
    match last {
        last if it.count < 2 => last,
        None => Some(phrase!("{n} attempts", "已尝试 {n} 次", n = n)),
        Some(last) => {
            let of = |last: &str| phrase!("{n} attempts, last {last}", "已尝试 {n} 次，最近一次：{last}", n = n, last = last);
            Some(Phrase { en: of(&last.en).en, zh: of(&last.zh).zh })
        }
    }
}

/// The line with a specific termination reason, such as `OOMKilled`. Applies only to the `StaysUp` stage.
fn ended(pod: &Pod, stage: Stage) -> Option<Span> {
    let reason =
        pod.containers.iter().filter_map(|it| it.last_reason.as_ref()).find(|it| !matches!(it.value.as_str(), "Error" | "Completed"));
    reason.filter(|_| stage == Stage::StaysUp).map(|it| it.span)
}

/// The facts that the text shows for a stage.
fn notes(pod: &Pod, stage: Stage, state: State) -> Vec<Phrase> {
    let same = |it: Option<&str>| it.map(Phrase::untranslated).into_iter().collect();
    match stage {
        Stage::Accepted => pod.age_secs.iter().map(|it| ago(it.value)).collect(),
        Stage::Scheduled => same(pod.node.as_ref().map(|it| it.value.as_str())),
        Stage::Network => same(pod.ip.as_ref().map(|it| it.value.as_str())),
        Stage::Image if state == State::Done => {
            let mut images = pod.containers.iter().filter(|it| !it.init).filter_map(|it| it.image.as_ref());
            same(images.next().map(|it| it.value.rsplit('/').next().unwrap_or_default()))
        }
        Stage::Started if state == State::Failed => run(pod, state),
        Stage::StaysUp if state != State::Waits => run(pod, state),
        Stage::Ready => pod
            .ready
            .iter()
            .map(|it| phrase!("{ready} of {total}", "{ready}/{total}", ready = it.value.ready, total = it.value.total))
            .collect(),
        _ => Vec::new(),
    }
}

/// The restart count and, if the stage failed, the exit reason and code.
fn run(pod: &Pod, state: State) -> Vec<Phrase> {
    let mut notes = Vec::new();
    if let Some(restarts) = pod.restarts.as_ref().map(|it| it.value).filter(|it| it.count > 0) {
        notes.push(phrase!("{n} ‹restart|restarts›", "重启 {n} 次", n = thousands(restarts.count)));
        notes.extend(restarts.last_ago_secs.map(ago));
    }
    // An init container that has completed also has an exit code.
    let ended = pod.containers.iter().filter_map(|container| Some((container, container.exit_code.as_ref()?.value)));
    let failing = ended.min_by_key(|(container, code)| (container.ready.as_ref().is_some_and(|ready| ready.value), *code == 0));
    if let Some((it, _)) = failing.filter(|_| state == State::Failed) {
        notes.extend(it.last_reason.as_ref().or(it.reason.as_ref()).map(|it| Phrase::untranslated(it.value.as_str())));
        notes.extend(it.exit_code.as_ref().map(|it| phrase!("exit code {code}", "退出码 {code}", code = it.value)));
    }
    notes
}
