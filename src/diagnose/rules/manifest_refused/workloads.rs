//! Fields of a controller or an autoscaler that contradict each other.

use super::fault::{Fault, given, lacks, shown};
use super::scope::{CONTROLLERS, Scope, is_among};
use crate::base::strings::truncate;
use crate::diagnose::rule::prelude::*;
use crate::model::spec::{Content, Node, Selector};

pub(super) fn faults(spec: &Spec) -> Vec<Fault> {
    let checks: [fn(&Spec) -> Option<Fault>; 5] =
        [own_selector, no_room_to_roll, unused_rolling_update, job_restart_policy, replica_bounds];
    checks.iter().filter_map(|check| check(spec)).collect()
}

/// Whether a workload lacks so much that it is evidently a patch, pasted without its Kustomization.
pub(super) fn is_patch(spec: &Spec) -> bool {
    let has_image = !Scope::Container.select(spec, "image").is_empty();
    if is_among(spec, CONTROLLERS) {
        spec.root.at("spec.selector").is_none() && (!has_image || spec.pod_labels().is_none())
    } else {
        is_among(spec, "Job CronJob") && !has_image && Scope::PodSpec.select(spec, "restartPolicy").is_empty()
    }
}

fn own_selector(spec: &Spec) -> Option<Fault> {
    let (field, template, labels) = (spec.root.at("spec.selector")?, spec.pod_template()?, spec.pod_labels());
    // A plain map of labels is a fault of another kind in all but a ReplicationController.
    let is_label_selector = is_among(spec, CONTROLLERS) && field.children().iter().all(|it| it.text().is_none());
    let is_readable = match (labels, template.get("metadata")) {
        (Some(labels), _) => matches!(labels.content, Content::Map(_)) && !labels.has_placeholder() && labels.get("<<").is_none(),
        (None, Some(metadata)) => lacks(metadata, "labels") && template.get("labels").is_none(),
        (None, None) => lacks(template, "metadata") && template.get("labels").is_none(),
    };
    if !(is_label_selector || spec.id.kind == Kind::ReplicationController) || !is_readable || field.has_placeholder() {
        return None;
    }
    let selector = Selector::new(field);
    let pairs =
        selector.pairs.iter().filter(|it| !it.key.is_empty()).map(|it| (*it, Selector { pairs: vec![*it], expressions: Vec::new() }));
    let known = selector.expressions.iter().filter(|it| matches!(it.text_at("operator"), Some("In" | "NotIn" | "Exists" | "DoesNotExist")));
    let expressions = known.map(|it| (*it, Selector { pairs: Vec::new(), expressions: vec![*it] }));
    let (place, unmet) = pairs.chain(expressions).find(|(_, it)| !it.matches_node(labels))?;
    let wanted = truncate(&unmet.to_string(), 80);
    let title = match labels {
        Some(labels) => phrase!(
            "its selector requires {wanted}, but its pod template has the labels {labels}",
            "它的选择器要求 {wanted}，但其 Pod 模板的标签是 {labels}",
            wanted = wanted,
            labels = truncate(&labels.printed_labels(), 80)
        ),
        None => phrase!(
            "its selector requires {wanted}, but its pod template has no labels",
            "它的选择器要求 {wanted}，但其 Pod 模板没有标签",
            wanted = wanted
        ),
    };
    let fault = Fault::new(
        place,
        title,
        phrase!("A workload's selector must match the labels in its pod template.", "工作负载的选择器必须匹配其自身 Pod 模板的标签。"),
        phrase!(
            "Make `spec.selector` match `spec.template.metadata.labels`. If the object already exists, change the labels, as \
            the selector is immutable.",
            "让 `spec.selector` 与 `spec.template.metadata.labels` 保持一致。如果对象已存在，请修改标签：选择器不可修改。"
        ),
    );
    Some(fault.against(labels.and_then(|it| it.get(&place.key)).or(labels).or(Some(template))))
}

fn no_room_to_roll(spec: &Spec) -> Option<Fault> {
    let strategy = Scope::Of("Deployment DaemonSet").select(spec, "spec.strategy|updateStrategy").into_iter().next()?;
    let is_zero = |it: &Node| matches!(it.text(), Some("0" | "0%"));
    let (surge, unavailable) = (strategy.at("rollingUpdate.maxSurge"), strategy.at("rollingUpdate.maxUnavailable")?);
    // Only a DaemonSet has no surge by default.
    let has_no_surge = surge.map_or(spec.id.kind == Kind::DaemonSet, is_zero);
    (has_no_surge && is_zero(unavailable) && strategy.text_at("type").is_none_or(|it| it == "RollingUpdate")).then(|| {
        Fault::new(
            unavailable,
            phrase!("maxSurge and maxUnavailable are both 0", "maxSurge 和 maxUnavailable 都是 0"),
            phrase!("A rolling update could neither add a new pod nor remove an old one.", "滚动更新既不能新增 Pod，也不能删除旧 Pod。"),
            phrase!("Set `maxSurge` or `maxUnavailable` to at least 1.", "将 `maxSurge` 或 `maxUnavailable` 设为至少 1。"),
        )
        .against(surge)
    })
}

fn unused_rolling_update(spec: &Spec) -> Option<Fault> {
    let (path, refused) = match spec.id.kind {
        Kind::Deployment => ("spec.strategy", "Recreate"),
        Kind::StatefulSet => ("spec.updateStrategy", "OnDelete"),
        _ => return None,
    };
    let strategy = spec.root.at(path).filter(|it| it.text_at("type") == Some(refused))?;
    Some(Fault::needs(strategy.get("rollingUpdate")?, strategy, "type", "RollingUpdate"))
}

fn job_restart_policy(spec: &Spec) -> Option<Fault> {
    let pod = spec.pod_spec().filter(|it| is_among(spec, "Job CronJob") && given(it, "restartPolicy").is_none())?;
    Some(Fault {
        reason: phrase!(
            "`restartPolicy` defaults to Always, but a Job only allows Never or OnFailure.",
            "`restartPolicy` 默认为 Always，但 Job 只允许 Never 或 OnFailure。"
        ),
        fix: phrase!(
            "Add `restartPolicy: Never` or `restartPolicy: OnFailure` next to `containers`.",
            "在 `containers` 的同一层级添加 `restartPolicy: Never` 或 `restartPolicy: OnFailure`。"
        ),
        ..Fault::missing(pod, "template.spec", "restartPolicy")
    })
}

fn replica_bounds(spec: &Spec) -> Option<Fault> {
    let (min, max) = (spec.root.at("spec.minReplicas")?, spec.root.at("spec.maxReplicas")?);
    let (lowest, highest) = (min.int()?, max.int()?);
    (spec.id.kind == Kind::HorizontalPodAutoscaler && highest > 0 && lowest > highest).then(|| {
        Fault::new(
            min,
            phrase!(
                "minReplicas {min} exceeds maxReplicas {max}",
                "minReplicas {min} 大于 maxReplicas {max}",
                min = shown(min),
                max = shown(max)
            ),
            phrase!("`maxReplicas` must be at least `minReplicas`.", "`maxReplicas` 不能小于 `minReplicas`。"),
            phrase!("Lower `minReplicas` or raise `maxReplicas`.", "调低 `minReplicas`，或调高 `maxReplicas`。"),
        )
        .against(Some(max))
    })
}
