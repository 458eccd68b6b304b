//! Images cannot be pulled on one node, while the same images run on others.

use std::collections::{BTreeMap, BTreeSet};

use porthole_model::query::pods::{list_names, pod_line, pod_reason, pod_status};
use porthole_model::query::workload::replica_set;

use crate::families::image_pull::{Refusal, classify_pull_error, image_to_pull, pull_error, registry, registry_check};
use crate::families::termination::share_object;
use crate::prelude::*;
use crate::texts::rules_image_pull_one_node as texts;

pub(super) const RULE: Rule = Rule {
    summary: texts::summary(),
    needs: "kubectl get pods -A -o wide; kubectl describe pod …",
    depth: Depth::Cause,
    is_symptom: true,
    site: &[Site::Runtime, Site::Registry],
    check,
    explains: &[Consequence::new("image-pull", |_, cause, effect| share_object(cause, effect).then(|| say!(because)))],
    ..Rule::DEFAULT
};

/// The pods that run on other nodes, by their images.
type ByImage<'a> = BTreeMap<&'a str, Vec<&'a Pod>>;

fn runs_elsewhere(pod: &Pod, on: &str) -> bool {
    pod_status(pod) == "Running" && pod.is_ready() == Some(true) && node(pod).is_some_and(|name| name != on)
}

fn check(input: &Input<'_>) -> Vec<Candidate> {
    let waiting: Vec<&Pod> = input.noteworthy_pods().filter(|pod| matches!(pod_reason(pod), "ImagePullBackOff" | "ErrImagePull")).collect();
    let nodes: BTreeSet<_> = waiting.iter().filter_map(|pod| node(pod)).collect();
    // If two nodes fail, the cause is not in one node.
    let Some(on) = nodes.first().filter(|_| nodes.len() == 1 && waiting.iter().all(|pod| pod.node.is_some())) else {
        return Vec::new();
    };
    let mut by_image = ByImage::new();
    for pod in input.noteworthy_pods().filter(|pod| runs_elsewhere(pod, on)) {
        for image in pod.containers.iter().filter_map(|it| it.image.as_ref()) {
            by_image.entry(&image.value).or_default().push(pod);
        }
    }
    let elsewhere: Vec<(&Pod, &Pod)> =
        waiting.iter().filter(|pod| of_node(input, pod)).filter_map(|pod| Some((*pod, twin(input, &by_image, pod, on)?))).collect();
    finding(input, on, &elsewhere).into_iter().collect()
}

fn node(pod: &Pod) -> Option<&str> {
    pod.node.as_ref().map(|it| it.value.as_str())
}

/// Whether the error can be specific to one node: a missing tag or login would fail on all of them.
fn of_node(input: &Input<'_>, pod: &Pod) -> bool {
    let class = pull_error(input, pod).and_then(|it| classify_pull_error(&it.value));
    class.is_none_or(|it| matches!(it, Refusal::Name | Refusal::Tls | Refusal::Unreachable | Refusal::Disk))
}

/// A pod with the same image that is ready on another node. It must not be much older: a node keeps images that the registry no longer
/// has.
fn twin<'a>(input: &'a Input<'_>, by_image: &ByImage<'a>, pod: &Pod, on: &str) -> Option<&'a Pod> {
    let age = |pod: &Pod| pod.age_secs.as_ref().map(|it| it.value);
    let late = |it: &&Pod| age(it).zip(age(pod)).is_none_or(|(its, own)| its <= own + 600);
    let with_image = image_to_pull(input, pod).and_then(|image| by_image.get(image.as_str())?.iter().copied().find(late));
    // The pods of a ReplicaSet have one template.
    let sibling = replica_set(pod).and_then(|set| {
        input.pods_related(pod.id.namespace.as_deref(), set).filter(|it| replica_set(it) == Some(set) && runs_elsewhere(it, on)).find(late)
    });
    with_image.into_iter().chain(sibling).min_by_key(|it| &it.id)
}

fn finding(input: &Input<'_>, on: &str, elsewhere: &[(&Pod, &Pod)]) -> Option<Candidate> {
    let ((first, twin), rest) = elsewhere.split_first()?;
    let there = node(twin).unwrap_or_default();
    let mut evidence = Proof::new(pod_line(first), say!(note_waiting_image, on)).and(pod_line(twin), say!(note_running_same, there));
    if let Some(error) = pull_error(input, first) {
        evidence = evidence.and(error.span, say!(note_pull_error));
    }
    for (pod, _) in rest.iter().take(3) {
        evidence = evidence.and(pod_line(pod), say!(note_another_pod, on));
    }
    let which = image_to_pull(input, first).unwrap_or_default();
    let mut next = vec![
        command!("df -h; cat /etc/resolv.conf; ls /etc/containerd/certs.d; systemctl show containerd -p Environment")
            .suggest_on(on, say!(shows_disk_dns)),
        command!("kubectl get events -A -o wide --field-selector reason=Failed").suggest(say!(shows_source_column)),
    ];
    if !which.is_empty() {
        next.insert(0, registry_check(registry(&which)).suggest_on(on, say!(shows_means_node)));
    }
    Some(
        Candidate::critical(say!(title, on))
            .confidence(if pull_error(input, first).is_some() { Confidence::Likely } else { Confidence::Possible })
            .about(&ObjectRef::node(on))
            .also(elsewhere.iter().map(|(pod, _)| pod.id.clone()).collect())
            .why(say!(why, on, there, which = list_names(elsewhere.iter().map(|(pod, _)| pod.id.name.as_str()))))
            .fix(say!(fix, on))
            .steps(next)
            .proof(evidence),
    )
}
