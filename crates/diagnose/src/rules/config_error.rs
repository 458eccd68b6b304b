//! A container cannot be created from its configuration: a ConfigMap, Secret or key is missing.

use porthole_base::span::Seen;
use porthole_catalogue::container_start::{Setback, setback};
use porthole_model::event::Event;
use porthole_model::query::pods::pod_reason;
use porthole_model::query::workload::{Group, groups};

use crate::families::termination::shorten_message;
use crate::prelude::*;
use crate::read::recency::newest_event;
use crate::texts::rules_config_error as texts;

pub(super) const RULE: Rule = Rule {
    summary: texts::summary(),
    needs: "kubectl get pods",
    depth: Depth::Failure,
    phases: &[Phase::Configure],
    site: &[Site::Kubelet, Site::Config],
    check: |input| groups(input, waiting).iter().map(|it| finding(input, it)).collect(),
    ..Rule::DEFAULT
};

fn waiting(pod: &Pod) -> bool {
    pod.state() == PodState::CannotConfigure
}

/// The kubelet's current error: the message of the waiting container, else the newest event. Older ones may be fixed by now.
fn current_error(input: &Input<'_>, pod: &Pod) -> Option<Seen<String>> {
    let mut waits = pod.containers.iter().filter(|it| it.reason.as_ref().is_some_and(|reason| reason.value.starts_with("CreateContainer")));
    let message = waits.find_map(|it| it.message.clone());
    let event = newest_event(input.events_of(pod).filter(|it| error_of(it).is_some()));
    message.or_else(|| event.and_then(|it| Some(Seen::new(error_of(it)?.to_owned(), it.span))))
}

/// The error in an event, unless it only repeats the container's state.
fn error_of(event: &Event) -> Option<&str> {
    let Some(Setback::Error(error)) = setback(&event.message) else { return None };
    (event.reason == "Failed" && PodState::of(error) != PodState::CannotConfigure).then_some(error)
}

fn finding(input: &Input<'_>, group: &Group<'_>) -> Candidate {
    let pod = group.first;
    let name = pod.id.name.as_str();
    let state = pod_reason(pod);
    let mut evidence = group.quote_status(say!(note_status, state));
    let error = group.pods().find_map(|it| current_error(input, it));
    if let Some(error) = &error {
        evidence = evidence.and(error.span, say!(note_kubelet_error));
    }
    let tells = if state == "CreateContainerError" { say!(runtime_error) } else { say!(name_missing_object) };
    let (why, fix) = match &error {
        Some(error) => (say!(why_container_cannot_said, said = shorten_message(&error.value)), say!(fix_fix_error_message)),
        // Source: kubelet, `startContainer`: what is missing in the configuration is a CreateContainerConfigError.
        None if state == "CreateContainerError" => (say!(why_container_runtime), say!(fix_fix_error_event)),
        None => (say!(why_container_cannot_pod), say!(fix_create_object)),
    };
    Candidate::critical(
        group.one_or_several(say!(title_cannot_start, name, state), |n, workload| say!(title_pods_cannot, n, workload, state)),
    )
    .about(&pod.id)
    .also(group.also())
    .why(why)
    .fix(fix)
    .run(command!("kubectl describe pod{of} {name}", of = namespace_flag(&pod.id), name).suggest(tells))
    .proof(evidence)
}
