//! An image cannot be pulled.

use crate::catalogue::container_start::{Setback, setback};
use crate::diagnose::families::image_pull::{image_to_pull, pull_error};
use crate::diagnose::families::termination::share_object;
use crate::diagnose::prelude::*;
use crate::diagnose::texts::rules_image_pull as texts;
use crate::model::event::Event;
use crate::model::query::pods::pod_reason;
use crate::model::query::workload::{Group, groups_by};

pub(super) const RULE: Rule = Rule {
    summary: texts::summary(),
    needs: "kubectl get pods",
    depth: Depth::Failure,
    site: &[Site::Runtime, Site::Registry],
    check: |input| groups_by(input.noteworthy_pods().filter(waiting).collect(), alike).iter().map(|it| finding(input, it)).collect(),
    explains: crate::diagnose::families::causal_links::of_pods![Link::new("deploy-rollout-stuck", |_, cause, effect| share_object(
        cause, effect
    )
    .then(|| say!(new_pods_cannot)))],
    ..Rule::DEFAULT
};

fn waiting(pod: &&Pod) -> bool {
    matches!(
        pod_reason(pod),
        "ImagePullBackOff"
            | "ErrImagePull"
            | "InvalidImageName"
            | "ErrImageNeverPull"
            | "ImageInspectError"
            | "RegistryUnavailable"
            | "SignatureValidationFailed"
    )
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
