//! An image cannot be pulled.

use porthole_catalogue::container_start::{Setback, setback};
use porthole_model::event::Event;
use porthole_model::query::pods::pod_reason;
use porthole_model::query::workload::{Group, groups_by, groups_with, replica_set};

use crate::families::image_pull::{image_to_pull, pull_error};
use crate::prelude::*;
use crate::texts::rules_image_pull as texts;

pub(super) const RULE: Rule = Rule {
    summary: texts::summary(),
    needs: "kubectl get pods",
    depth: Depth::Failure,
    phases: &[Phase::Pull],
    site: &[Site::Runtime, Site::Registry],
    check,
    ..Rule::DEFAULT
};

/// One finding for each image, so that the revisions of a workload are not confused.
fn check(input: &Input<'_>) -> Vec<Candidate> {
    let mut found = Vec::new();
    for group in groups_by(input.noteworthy_pods().filter(waiting).collect(), alike) {
        let mut pods: Vec<&Pod> = group.pods().collect();
        pods.order_by_key(|pod| pod.age_secs.as_ref().map_or(i64::MAX, |it| it.value));
        // A pod that only a list shows has the image of the newest pod that is described.
        let newest = pods.iter().find_map(|pod| waiting_image(pod)).unwrap_or_default();
        let by_image = groups_with(group.pods().collect(), |pod| waiting_image(pod).unwrap_or(newest));
        for group in by_image {
            let mut finding = finding(input, &group);
            if waiting_image(group.first).is_some_and(|it| it != newest) && replica_set(group.first).is_some() {
                finding.severity = Severity::Warning;
                finding.why = say!(why_older_revision).then(&finding.why);
            }
            found.push(finding);
        }
    }
    found
}

fn waiting_image(pod: &Pod) -> Option<&str> {
    let container = pod.containers.iter().find(|it| it.reason.as_ref().is_some_and(|reason| reason.value.contains("Image")))?;
    container.image.as_ref().map(|it| it.value.as_str())
}

fn waiting(pod: &&Pod) -> bool {
    pod.state() == PodState::CannotPull
}

/// The kubelet alternates between `ErrImagePull` and `ImagePullBackOff`.
fn alike(pod: &Pod) -> &str {
    if pod_reason(pod) == "ErrImagePull" { "ImagePullBackOff" } else { pod_reason(pod) }
}

fn is_about_image(event: &Event) -> bool {
    matches!(event.reason.as_str(), "InspectFailed" | "ErrImageNeverPull" | "FailedToRetrieveImagePullSecret")
        || matches!(setback(&event.message), Some(Setback::PullFailed | Setback::PullBackOff))
}

fn finding(input: &Input<'_>, group: &Group<'_>) -> Candidate {
    let pod = group.first;
    let name = pod.id.name.as_str();
    let state = pod_reason(pod);
    let mut evidence = group.quote_status(say!(note_status, state));
    let error = group.pods().find_map(|it| pull_error(input, it));
    if let Some(error) = &error {
        evidence = evidence.and(error.span, say!(note_error_registry));
    }
    for event in input.events_of(pod).filter(|it| error.is_none() && it.kind == "Warning" && is_about_image(it)).take(1) {
        evidence = evidence.and(event.span, say!(note_reason_given));
    }
    let (what, why, fix) = match state {
        "InvalidImageName" => (say!(invalid_image_name), say!(why_image_name), say!(fix_correct_image)),
        "ErrImageNeverPull" => (say!(not_node_pulling), say!(why_imagepullpolicy_never), say!(fix_load_image)),
        "ImageInspectError" => (say!(runtime_cannot_read), say!(why_runtime_image), say!(fix_check_runtime)),
        _ => (Wording::value(state), say!(why_node_cannot), say!(fix_read_error)),
    };
    let which = group.pods().find_map(|it| image_to_pull(input, it)).unwrap_or_default();
    let shown = if which.is_empty() { Wording::default() } else { Wording::value(format!(" {which}")) };
    Candidate::critical(group.one_or_several(say!(title_cannot_get, name, image = shown, what), |n, workload| {
        say!(title_pods_cannot, n, workload, image = shown, what)
    }))
    .about(&pod.id)
    .also(group.also())
    .why(why)
    .fix(fix)
    .run(command!("kubectl describe pod{of} {name}", of = namespace_flag(&pod.id), name).suggest(say!(shows)))
    .proof(evidence)
}
