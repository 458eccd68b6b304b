//! Fields of a controller or an autoscaler that contradict each other.

use porthole_base::strings::truncate;
use porthole_model::spec::{Content, Node, Selector};

use super::fault::{Fault, given, lacks, shown};
use super::scope::{CONTROLLERS, Scope, is_among};
use crate::prelude::*;
use crate::texts::rules_manifest_refused_workloads as texts;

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
        Some(labels) => say!(title, wanted, labels = truncate(&labels.printed_labels(), 80)),
        None => say!(selector_requires_but, wanted),
    };
    let fault = Fault::new(place, title, say!(why_workload_selector), say!(fix_make_spec));
    Some(fault.against(labels.and_then(|it| it.get(&place.key)).or(labels).or(Some(template))))
}

fn no_room_to_roll(spec: &Spec) -> Option<Fault> {
    let strategy = Scope::Of("Deployment DaemonSet").select(spec, "spec.strategy|updateStrategy").into_iter().next()?;
    let is_zero = |it: &Node| matches!(it.text(), Some("0" | "0%"));
    let (surge, unavailable) = (strategy.at("rollingUpdate.maxSurge"), strategy.at("rollingUpdate.maxUnavailable")?);
    // Only a DaemonSet has no surge by default.
    let has_no_surge = surge.map_or(spec.id.kind == Kind::DaemonSet, is_zero);
    (has_no_surge && is_zero(unavailable) && strategy.text_at("type").is_none_or(|it| it == "RollingUpdate")).then(|| {
        Fault::new(unavailable, say!(maxsurge_maxunavailable_both), say!(why_rolling_update), say!(fix_set_maxsurge)).against(surge)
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
        reason: say!(why_restartpolicy_defaults),
        fix: say!(fix_add_restartpolicy),
        ..Fault::missing(pod, "template.spec", "restartPolicy")
    })
}

fn replica_bounds(spec: &Spec) -> Option<Fault> {
    let (min, max) = (spec.root.at("spec.minReplicas")?, spec.root.at("spec.maxReplicas")?);
    let (lowest, highest) = (min.int()?, max.int()?);
    (spec.id.kind == Kind::HorizontalPodAutoscaler && highest > 0 && lowest > highest).then(|| {
        Fault::new(
            min,
            say!(minreplicas_exceeds_maxreplicas, min = shown(min), max = shown(max)),
            say!(why_maxreplicas_must),
            say!(fix_lower_minreplicas),
        )
        .against(Some(max))
    })
}
