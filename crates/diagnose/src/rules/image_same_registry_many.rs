//! Pulls from one registry fail for several images: the cause is the registry or the path to it, not the pods.

use std::collections::{BTreeMap, BTreeSet};

use porthole_base::span::Span;
use porthole_model::query::pods::{list_names, pod_reason};
use porthole_model::query::workload::status_line;

use crate::families::image_pull::{Refusal, classify_pull_error, image_to_pull, pull_error, registry, registry_check};
use crate::families::termination::share_object;
use crate::prelude::*;
use crate::texts::rules_image_same_registry_many as texts;

pub(super) const RULE: Rule = Rule {
    summary: texts::summary(),
    needs: "kubectl get events -A; kubectl describe pod …",
    depth: Depth::Cause,
    is_symptom: true,
    site: &[Site::Runtime, Site::Registry],
    check,
    explains: &[Consequence::new("image-pull", |_, cause, effect| share_object(cause, effect).then(|| say!(because)))],
    ..Rule::DEFAULT
};

/// Minimum number of different images that points to the registry.
const MIN_IMAGES: usize = 3;
/// Pods created within this time of each other may be failing because of the same rollout.
const TOGETHER_SECS: i64 = 120;

/// A pod, the image it waits for, and the line that shows it.
type Waiting<'a> = (&'a Pod, String, Span);

/// The registry, the image, the error if the text shows it, and its line, for a pod that waits for its image.
fn waiting(input: &Input<'_>, pod: &Pod) -> Option<(String, String, Option<Refusal>, Span)> {
    if !matches!(pod_reason(pod), "ImagePullBackOff" | "ErrImagePull") {
        return None;
    }
    let (error, image) = (pull_error(input, pod), image_to_pull(input, pod)?);
    let why = error.as_ref().map(|it| classify_pull_error(&it.value));
    if why == Some(None) {
        return None;
    }
    Some((registry(&image).to_owned(), image, why.flatten(), error.map_or_else(|| status_line(pod), |it| it.span)))
}

/// Whether the registry responded, which puts the fault with the pod or its node.
fn is_own(why: Refusal) -> bool {
    matches!(why, Refusal::NotFound | Refusal::Denied | Refusal::Platform | Refusal::Disk)
}

fn check(input: &Input<'_>) -> Vec<Candidate> {
    let mut groups: BTreeMap<(String, Option<Refusal>), Vec<Waiting<'_>>> = BTreeMap::new();
    for (pod, (registry, image, why, span)) in input.noteworthy_pods().filter_map(|pod| Some((pod, waiting(input, pod)?))) {
        groups.entry((registry, why)).or_default().push((pod, image, span));
    }
    let errors = |of: &str| groups.keys().filter(|(registry, why)| registry == of && why.is_some()).count();
    let errors: Vec<usize> = groups.keys().map(|(registry, _)| errors(registry)).collect();
    let mut found = Vec::new();
    // Pods without a visible error sort first. If the text shows exactly one error for the registry, they most likely have the same one.
    let mut without_error = Vec::new();
    for (((registry, why), mut pods), errors) in groups.into_iter().zip(errors) {
        match why {
            None if errors == 0 && !rolled_out(&pods) => found.extend(finding(&registry, &pods, false)),
            None if errors == 1 => without_error = pods,
            None => {}
            Some(why) => {
                pods.append(&mut without_error);
                found.extend(finding(&registry, &pods, true).filter(|_| !is_own(why)));
            }
        }
    }
    found
}

/// Whether the pods were created together in one namespace: if so, the cause may be a release with wrong image names.
fn rolled_out(pods: &[Waiting<'_>]) -> bool {
    let ages = || pods.iter().filter_map(|(pod, ..)| pod.age_secs.as_ref()).map(|it| it.value);
    let one_place = pods.iter().map(|(pod, ..)| pod.id.namespace.as_deref()).collect::<BTreeSet<_>>().len() < 2;
    one_place && ages().max().zip(ages().min()).is_none_or(|(first, last)| first - last <= TOGETHER_SECS)
}

/// `shows_error` is whether the text contains the pull error.
fn finding(registry: &str, pods: &[Waiting<'_>], shows_error: bool) -> Option<Candidate> {
    let images: BTreeSet<_> = pods.iter().map(|(_, image, _)| image.as_str()).collect();
    let nodes: BTreeSet<_> = pods.iter().filter_map(|(pod, _, _)| pod.node.as_ref()).map(|it| it.value.as_str()).collect();
    let ((_, _, span), rest) = pods.split_first()?;
    if images.len() < MIN_IMAGES {
        return None;
    }
    let another = || {
        if shows_error { say!(another_image_same) } else { say!(another_image) }
    };
    let evidence = rest.iter().fold(Proof::new(*span, say!(note)), |proof, (_, _, span)| proof.and(*span, another()));
    let mut next = vec![command!("kubectl get events -A --field-selector reason=Failed").suggest(if shows_error {
        say!(shows_pulls_other)
    } else {
        say!(shows_error_each)
    })];
    if let Some(node) = nodes.first() {
        next.insert(usize::from(!shows_error), registry_check(registry).suggest_on(node, say!(shows_means_node)));
    }
    let which = list_names(images.iter().copied());
    Some(
        Candidate::critical(say!(title, n = images.len(), registry))
            .confidence(if shows_error { Confidence::Likely } else { Confidence::Possible })
            .also(pods.iter().map(|(pod, _, _)| pod.id.clone()).collect())
            .why(if shows_error { say!(why_several_workloads_get, which,) } else { say!(why_several_workloads_waiting, which) })
            .fix(say!(fix))
            .steps(next)
            .proof(evidence),
    )
}
