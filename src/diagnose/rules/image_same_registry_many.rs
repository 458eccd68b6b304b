//! Pulls from one registry fail for several images: the cause is the registry or the path to it, not the pods.

use std::collections::{BTreeMap, BTreeSet};

use crate::base::span::Span;
use crate::diagnose::families::image_pull::{Refusal, classify_pull_error, image_to_pull, pull_error, registry, registry_check};
use crate::diagnose::families::termination::share_object;
use crate::diagnose::rule::prelude::*;
use crate::model::query::pods::{list_names, pod_reason};
use crate::model::query::workload::status_line;

pub(super) const DEPTH: Depth = Depth::Cause;

pub(super) const RULE: Rule = Rule {
    summary: text!("Several images from one registry cannot be pulled for the same reason.", "同一镜像仓库的多个镜像因相同原因拉取失败。"),
    needs: "kubectl get events -A; kubectl describe pod …",
    check,
    explains: &[Link {
        effect: "image-pull",
        because: |_, cause, effect| {
            share_object(cause, effect).then(|| phrase!("its image comes from that registry", "它的镜像来自该仓库"))
        },
    }],
    ..Rule::DEFAULT
};

/// Minimum number of different images that points to the registry.
const MIN_IMAGES: usize = 3;
/// Pods created within this time of each other may be failing because of the same rollout.
const TOGETHER_SECS: i64 = 120;

/// A pod, the image it waits for, and the line that shows it.
type Waiting<'a> = (&'a Pod, String, Span);

/// The registry, the image, the error if the text shows it, and its line, for a pod that waits for its image.
fn waiting(pod: &Pod) -> Option<(String, String, Option<Refusal>, Span)> {
    if !matches!(pod_reason(pod), "ImagePullBackOff" | "ErrImagePull") {
        return None;
    }
    let (error, image) = (pull_error(pod), image_to_pull(pod)?);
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

fn check(cluster: &Cluster) -> Vec<Finding> {
    let mut groups: BTreeMap<(String, Option<Refusal>), Vec<Waiting<'_>>> = BTreeMap::new();
    for (pod, (registry, image, why, span)) in cluster.noteworthy_pods().filter_map(|pod| Some((pod, waiting(pod)?))) {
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
fn finding(registry: &str, pods: &[Waiting<'_>], shows_error: bool) -> Option<Finding> {
    let images: BTreeSet<_> = pods.iter().map(|(_, image, _)| image.as_str()).collect();
    let nodes: BTreeSet<_> = pods.iter().filter_map(|(pod, _, _)| pod.node.as_ref()).map(|it| it.value.as_str()).collect();
    let ((_, _, span), rest) = pods.split_first()?;
    if images.len() < MIN_IMAGES {
        return None;
    }
    let another = || {
        if shows_error {
            phrase!("another image with the same error", "另一个，报错相同")
        } else {
            phrase!("another image", "另一个")
        }
    };
    let evidence =
        rest.iter().fold(Proof::new(*span, phrase!("one image", "一个镜像")), |proof, (_, _, span)| proof.and(*span, another()));
    let mut next = vec![command!("kubectl get events -A --field-selector reason=Failed").step(if shows_error {
        phrase!("whether pulls from other registries also fail", "从其他镜像仓库拉取是否也失败？")
    } else {
        phrase!("the error for each pull", "每次拉取的错误")
    })];
    if let Some(node) = nodes.first() {
        next.insert(
            usize::from(!shows_error),
            registry_check(registry)
                .step_on(node, phrase!("200 or 401 means the node can reach the registry", "该节点能否访问镜像仓库？200 或 401 表示可以")),
        );
    }
    let which = list_names(images.iter().copied());
    Some(
        Finding::critical(phrase!(
            "{n} images from {registry} cannot be pulled: check the registry, not the pods",
            "{registry} 的 {n} 个镜像都拉取失败：应检查镜像仓库，而不是各个 Pod",
            n = images.len(),
            registry = registry
        ))
        .confidence(if shows_error { Confidence::Likely } else { Confidence::Possible })
        .also(pods.iter().map(|(pod, _, _)| pod.id.clone()).collect())
        .why(if shows_error {
            phrase!(
                "Several workloads get the same error from one registry ({which}), so their image names are probably correct. \
                The likely cause is the registry, its certificate or credentials, or the network path to it. Running pods are \
                unaffected until they restart or are rescheduled.",
                "不同的工作负载从同一镜像仓库得到相同的错误（{which}），镜像名称应该没有问题。原因很可能在镜像仓库本身、其证书或凭据，\
                 或节点到仓库的网络。运行中的 Pod 在重启或迁移之前不受影响。",
                which = which,
            )
        } else {
            phrase!(
                "Several workloads are waiting for images from one registry ({which}). The error is not shown, but they all \
                depend on that registry and the network path to it.",
                "不同的工作负载在等待同一镜像仓库的镜像（{which}），文本没有显示错误。共同点是镜像仓库以及到它的网络。",
                which = which,
            )
        })
        .fix(phrase!(
            "Restore access to the registry first. Avoid restarts and drains until then.",
            "先恢复对镜像仓库的访问；在此之前避免重启 Pod 和排空节点。"
        ))
        .steps(next)
        .proof(evidence),
    )
}
