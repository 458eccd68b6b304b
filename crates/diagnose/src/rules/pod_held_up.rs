//! A pod is stuck in a state that is neither running nor finished, and nothing else in the text explains it.

use std::cmp::Reverse;

use porthole_base::pod_status::STARTING_SECS;
use porthole_base::time::age;
use porthole_catalogue as catalogue;
use porthole_model::component::{Placement, Role};
use porthole_model::event::Event;
use porthole_model::identity::WorkloadId;
use porthole_model::products;
use porthole_model::query::pods::{is_row_without_age, on_lost_node, pod_status};
use porthole_model::query::workload::{Group, groups_by, youngest_sibling};

use crate::families::reboot::MIN_SANDBOX_CHANGES;
use crate::families::termination::shorten_message;
use crate::prelude::*;
use crate::texts::rules_pod_held_up as texts;
use crate::wording::AnyText;
use crate::wording::entry_fix;

pub(super) const RULE: Rule = Rule {
    summary: texts::summary(),
    needs: "kubectl get pods; kubectl describe pod …",
    depth: Depth::Cause,
    is_symptom: true,
    check: |input| {
        groups_by(input.noteworthy_pods().filter(|pod| held_up(input, pod)).collect(), state_of)
            .iter()
            .filter_map(|group| finding(input, group))
            .collect()
    },
    ..Rule::DEFAULT
};

/// States that are healthy, or that another rule covers.
const COVERED_STATES: &str = " Running Completed Succeeded Pending CrashLoopBackOff Error OOMKilled RunContainerError \
    StartError ContainerCannotRun ImagePullBackOff ErrImagePull InvalidImageName ErrImageNeverPull \
    ImageInspectError RegistryUnavailable SignatureValidationFailed CreateContainerConfigError \
    CreateContainerError Evicted ";

/// What a state means.
struct Meaning {
    /// How STATUS begins.
    words: &'static [&'static str],
    /// Whether the state is final; otherwise the pod must be old enough.
    last: bool,
    title: AnyText,
    why: AnyText,
}

/// Sources: kubelet, `lifecycle/predicate.go`, `kuberuntime_container.go`, `status_manager.go`; the API server's printers, `printPod`.
static MEANINGS: &[Meaning] = &[
    Meaning {
        words: &["ContainerCreating", "PodInitializing"],
        last: false,
        title: &texts::title_not_started(),
        why: &texts::why_pod_scheduled(),
    },
    Meaning {
        words: &["PreStartHookError", "PreCreateHookError"],
        last: false,
        title: &texts::title_cannot_start_kubelet(),
        why: &texts::why_internal_kubelet(),
    },
    Meaning { words: &["Pending"], last: false, title: &texts::title_not_started(), why: &texts::why_kubelet_silent() },
    Meaning { words: &["SchedulingGated"], last: false, title: &texts::title_held_back(), why: &texts::why_scheduler_ignores() },
    Meaning { words: &["Preempting"], last: true, title: &texts::title_killed_make(), why: &texts::why_node_did() },
    Meaning {
        words: &["Terminated", "NodeShutdown", "Shutdown"],
        last: true,
        title: &texts::title_stopped_because(),
        why: &texts::why_kubelet_stops(),
    },
    Meaning { words: &["PostStartHookError"], last: false, title: &texts::title_keeps_restarting(), why: &texts::why_kubelet_kills() },
    Meaning {
        words: &["Unknown", "NodeLost", "ContainerStatusUnknown"],
        last: false,
        title: &texts::title_unknown_state(),
        why: &texts::why_pod_node(),
    },
    Meaning {
        words: &["Init:"],
        last: false,
        title: &texts::title_cannot_start_init(),
        // Not "all must have succeeded": a sidecar only has to start.
        why: &texts::why_init_container(),
    },
    Meaning { words: &["DeadlineExceeded"], last: true, title: &texts::title_exceeded_deadline(), why: &texts::why_pod_terminated() },
    Meaning { words: &["NotReady"], last: false, title: &texts::title_only_partly(), why: &texts::why_job_only() },
    Meaning { words: &["Completed"], last: true, title: &texts::title_agent_stopped(), why: &texts::why_agent_stopped() },
    Meaning { words: &["Failed"], last: true, title: &texts::title_failed(), why: &texts::why_pod_failed() },
    Meaning { words: &["ExitCode:", "Signal:"], last: true, title: &texts::title_failed(), why: &texts::why_one_pod() },
    Meaning { words: &[""], last: false, title: &texts::title_stuck(), why: &texts::why_pod_status() },
];

static REJECTED: Meaning = Meaning { words: &[], last: true, title: &texts::title_rejected_node(), why: &texts::why_kubelet_did() };

fn state_of(pod: &Pod) -> &str {
    pod.stated_reason().unwrap_or_else(|| pod_status(pod))
}

fn meaning(pod: &Pod) -> Option<&'static Meaning> {
    if PodState::of(state_of(pod)) == PodState::Rejected {
        return Some(&REJECTED);
    }
    MEANINGS.iter().find(|it| it.words.iter().any(|word| state_of(pod).starts_with(word)))
}

/// Whether the pod is a node's proxy or network agent, which has no work that it could complete.
fn is_stopped_agent(pod: &Pod) -> bool {
    let Some(component) = pod.component.as_ref().filter(|it| matches!(it.role, Role::KubeProxy | Role::Cni)) else { return false };
    // An installer's Job begins with the same name.
    let has_own_name = products::by_prefix(WorkloadId::around(pod).name()).is_some();
    component.placement == Placement::PerNode && has_own_name && pod.is_completed()
}

/// A kubelet changes STATUS as soon as it sees a pod, so a row that has a node but is still Pending was never seen.
fn is_unseen_by_kubelet(pod: &Pod) -> bool {
    let is_row = pod.ready.is_some() && pod.printed_age_secs().is_some() && pod.containers.is_empty();
    is_row && pod_status(pod) == "Pending" && pod.node.is_some() && pod.ip.is_none()
}

fn held_up(input: &Input<'_>, pod: &Pod) -> bool {
    let state = state_of(pod);
    // `Init:0/1` is waiting; anything else after the colon is the state of a container.
    let bare = state.strip_prefix("Init:").unwrap_or(state);
    let is_covered =
        COVERED_STATES.split(' ').any(|it| it == bare) || bare.starts_with(|c: char| c.is_ascii_digit()) || bare.starts_with("Terminating");
    let last = meaning(pod).is_some_and(|it| it.last);
    // A sandbox that keeps being recreated is no normal start, however young the pod is.
    let is_retried = || input.events_of(pod).any(|event| event.reason == "SandboxChanged" && event.count >= Some(MIN_SANDBOX_CHANGES));
    let old = || {
        is_row_without_age(pod)
            || known_age(input, pod).is_some_and(|secs| secs >= STARTING_SECS)
            || is_retried()
            || hanging_pull(input, pod).is_some()
    };
    // Other rules cover the control plane and DNS, if their containers were created at all.
    let core = pod.component.as_ref().is_some_and(|it| it.role.is_core() || it.role == Role::Dns);
    // Other rules cover what its events say; a pod that was replaced is only a record.
    let warned = input.events_of(pod).any(|it| it.kind == "Warning");
    let replaced = || input.is_replaced(pod) || youngest_sibling(input, pod).is_some();
    (!is_covered || is_stopped_agent(pod) || is_unseen_by_kubelet(pod))
        && (!core || last)
        && !warned
        && (last || old() || input.has_victim(pod))
        && !on_lost_node(input, pod)
        && !replaced()
}

/// A description has no age, but the pod is at least as old as its oldest event.
fn known_age(input: &Input<'_>, pod: &Pod) -> Option<i64> {
    let of_events = || input.events_of(pod).filter_map(|event| event.first_age_secs.or(event.age_secs)).max();
    pod.age_secs.as_ref().map(|age| age.value).or_else(of_events)
}

/// The event with which a pull began too long ago, and its age, if no event has followed it.
fn hanging_pull<'a>(input: &'a Input<'_>, pod: &'a Pod) -> Option<(&'a Event, i64)> {
    let last = input.events_of(pod).max_by_key(|event| (Reverse(event.age_secs), event.span))?;
    let secs = last.age_secs.filter(|secs| *secs >= STARTING_SECS)?;
    (last.reason == "Pulling" && pod.state() == PodState::Creating).then_some((last, secs))
}

fn pull_finding(group: &Group<'_>, pulling: &Event, secs: i64) -> Candidate {
    let (pod, time) = (group.first, age(secs));
    let (name, of) = (pod.id.name.as_str(), namespace_flag(&pod.id));
    Candidate::warning(group.one_or_several(say!(title_pull_hangs, name, time), |n, workload| say!(title_pulls_hang, n, workload, time)))
        .likely()
        .about(&pod.id)
        .also(group.also())
        .why(say!(why_pull_hangs))
        .fix(say!(fix_pull_hangs))
        .run(command!("kubectl get events{of} --field-selector reason=Pulling", of).suggest(say!(shows_other_pulls)))
        .proof(Proof::new(pulling.span, say!(note_pull_began)))
}

/// The entry for the kubelet's message, or else for the STATUS.
fn known_rejection(pod: &Pod) -> Option<catalogue::Meaning> {
    if PodState::of(state_of(pod)) != PodState::Rejected {
        return None;
    }
    let circumstances = catalogue::Circumstances { reason: Some(state_of(pod)), ..Default::default() };
    let texts = pod.fields.get("message").map(|message| message.value.as_str()).into_iter().chain([state_of(pod)]);
    texts.filter_map(|text| catalogue::find(text, circumstances)).find(|known| Depth::from(known.entry.role()) == Depth::Cause)
}

fn advice(state: &str) -> Wording {
    match state {
        "Terminated" | "NodeShutdown" | "Shutdown" => say!(fix_check_replacement_shutdown),
        "Preempting" => say!(fix_check_replacement_leave),
        "SchedulingGated" => say!(fix_read_names),
        "DeadlineExceeded" => say!(fix_find_out),
        "Pending" => say!(fix_check_kubelet),
        _ => say!(fix_fix_error),
    }
}

fn finding(input: &Input<'_>, group: &Group<'_>) -> Option<Candidate> {
    let pod = group.first;
    if let Some((pulling, secs)) = hanging_pull(input, pod) {
        return Some(pull_finding(group, pulling, secs));
    }
    let (name, state, of) = (pod.id.name.as_str(), state_of(pod), namespace_flag(&pod.id));
    let Meaning { title, why, .. } = meaning(pod)?;
    let (title, mut why) = (title.wording(), why.wording());
    let mut fix = advice(state);
    if let Some(known) = known_rejection(pod) {
        let value = |slot: &str| known.slot(slot).map(Wording::Value);
        (why, fix) = (Wording::entry_why(known.entry, &value), entry_fix::fix(&known, &value));
    }
    // None of its containers has run.
    let starts = pod.state() == PodState::Creating && !state.starts_with("Init:");
    // These two would only repeat the title.
    let words = |who: Wording| match state {
        "Failed" | "Unknown" => say!(who_title, who, title),
        _ => say!(who_title_state, who, title, state),
    };
    let mut evidence = group.quote_status(say!(note_pod_status));
    if let Some(message) = pod.fields.get("message") {
        evidence = evidence.and(message.span, say!(note_kubelet_message));
        if state != pod_status(pod) {
            evidence = evidence.led_by(message.span);
        }
        let sentence = say!(why_kubelet_reports, message = shorten_message(message.value.trim_end_matches('.')));
        why = sentence.then(&why);
    } else if let Some(disruption) = pod.conditions.get("DisruptionTarget")
        && let Some(message) = &disruption.value.message
    {
        evidence = evidence.and(disruption.span, say!(note_why_stopped));
        let sentence = say!(why_pod_stopped, message = shorten_message(message.trim_end_matches('.')));
        why = sentence.then(&why);
    }
    Some(
        Candidate::with_severity(
            if starts && known_age(input, pod).is_some() { Severity::Critical } else { Severity::Warning },
            group.one_or_several(words(Wording::value(name)), |n, workload| {
                let who = say!(title_each_pods, n, workload);
                words(who)
            }),
        )
        .likely()
        .about(&pod.id)
        .also(group.also())
        .why(why)
        .fix(fix)
        .run(match pod.node_name().filter(|_| is_unseen_by_kubelet(pod)) {
            Some(node) => command!("kubectl describe node {node}", node).suggest(say!(shows_heartbeat)),
            None => command!("kubectl describe pod{of} {name}", of, name).suggest(say!(shows)),
        })
        .proof(evidence),
    )
}
