//! A `HorizontalPodAutoscaler` cannot read a metric, or its target does not exist.

use crate::base::span::Span;
use crate::diagnose::rule::prelude::*;
use crate::model::event::Event;

pub(super) const DEPTH: Depth = Depth::Failure;

pub(super) const RULE: Rule = Rule {
    summary: text!("An HPA cannot read its metric.", "HPA 读不到指标。"),
    needs: "kubectl get hpa, kubectl describe hpa …",
    check,
    ..Rule::DEFAULT
};

fn check(cluster: &Cluster) -> Vec<Finding> {
    // With a stated reason each gets a finding of its own; the others share one.
    let (explained, unexplained): (Vec<_>, Vec<_>) = blind(cluster).into_iter().partition(|(_, _, explained)| *explained);
    let hpas = |of: Vec<Blind>| of.into_iter().map(|(id, proof, _)| (id, proof)).collect::<Vec<_>>();
    let lost = cluster
        .others_of(&Kind::HorizontalPodAutoscaler)
        .filter_map(|hpa| without_target(cluster, hpa).or_else(|| without_replicas(cluster, hpa)));
    hpas(explained).chunks(1).chain([hpas(unexplained).as_slice()]).filter_map(finding).chain(lost).collect()
}

/// The target of an HPA and its place in the text: `Deployment/web` in a table and in a description.
fn target(hpa: &Other) -> Option<(ObjectRef, Span)> {
    let field = |name: &str| hpa.fields.get(name);
    let (kind, name, span) = match field("REFERENCE").or(field("Reference")) {
        Some(it) => it.value.split_once('/').map(|(kind, name)| (kind, name, it.span))?,
        None => {
            let name = field("spec.scaleTargetRef.name")?;
            (field("spec.scaleTargetRef.kind")?.value.as_str(), name.value.as_str(), name.span)
        }
    };
    Some((ObjectRef { kind: Kind::parse(kind), namespace: hpa.id.namespace.clone(), name: name.to_owned() }, span))
}

/// The finding that the target does not exist, if a complete list of its kind lacks it.
fn without_target(cluster: &Cluster, hpa: &Other) -> Option<Finding> {
    let (target, span) = target(hpa)?;
    let listed = cluster.scope.covering(&target.kind, target.namespace.as_deref())?;
    if cluster.others.contains_key(&target) {
        return None;
    }
    let (name, kind) = (hpa.id.name.as_str(), target.kind.name());
    let elsewhere = cluster.others.keys().find(|id| id.kind == target.kind && id.name == target.name);
    let fix = match elsewhere.and_then(|id| id.namespace.as_deref()) {
        Some(namespace) => phrase!(
            "Create the HPA in {namespace}, where the {kind} is, and delete this one. An HPA can scale only objects in its own \
            namespace.",
            "HPA 只能扩缩同一命名空间中的对象，而该 {kind} 在 {namespace} 中：请在那里创建 HPA，并删除这一个。",
            kind = kind,
            namespace = namespace
        ),
        None => phrase!(
            "Correct `scaleTargetRef`, or delete the HPA if its target is no longer needed.",
            "更正 `scaleTargetRef`；如果目标已不再需要，就删除这个 HPA。"
        ),
    };
    Some(
        Finding::warning(phrase!(
            "HPA {name} has nothing to scale: {kind} {target} does not exist in its namespace",
            "HPA {name} 没有可扩缩的对象：其命名空间中不存在 {kind} {target}",
            name = name,
            kind = kind,
            target = target.name
        ))
        .likely()
        .about(&hpa.id)
        .why(phrase!(
            "The list shows no {kind} of that name in the HPA's namespace.",
            "列表显示，HPA 的命名空间中没有同名的 {kind}。",
            kind = kind
        ))
        .fix(fix)
        .run(
            command!("kubectl describe hpa{of} {name}", of = namespace_flag(&hpa.id), name)
                .step(phrase!("the message in the AbleToScale condition", "AbleToScale 的消息")),
        )
        .proof(
            Proof::new(span, phrase!("the scale target", "它的扩缩目标"))
                .and(listed.span, phrase!("the target is not in this list", "列表中没有它")),
        ),
    )
}

/// A row with unknown metrics and no replicas: the HPA cannot read its target, or the target was scaled to zero.
fn without_replicas(cluster: &Cluster, hpa: &Other) -> Option<Finding> {
    let line = hpa.fields.get("REPLICAS").filter(|it| it.value == "0" && hpa.field_text(&["TARGETS"]).contains("<unknown>"))?.span;
    let (target, _) = target(hpa)?;
    let (written, kind) = (hpa.field_text(&["REFERENCE"]).split('/').next()?, target.kind.name());
    // The controller accepts the kind as it is registered, or in lower case. Source: client-go, restmapper/discovery.go.
    let is_misspelt = written != kind && written != kind.to_lowercase() && written.eq_ignore_ascii_case(kind);
    // KEDA scales to zero by design, and events give the reason.
    let is_explained = hpa.id.name.starts_with("keda-hpa-") || cluster.others.contains_key(&target) && !is_misspelt;
    if is_explained || !cluster.has_had_time(hpa, GRACE_SECS) || cluster.events_about(&hpa.id).next().is_some() {
        return None;
    }
    let name = hpa.id.name.as_str();
    let draft = if is_misspelt {
        let title = phrase!(
            "HPA {name} cannot read its target: the kind is written {written} instead of {kind}",
            "HPA {name} 读不到其目标：类型写成了 {written}，应为 {kind}",
            name = name,
            written = written,
            kind = kind
        );
        let fix = phrase!("Set `scaleTargetRef.kind` to {kind}.", "把 `scaleTargetRef.kind` 改为 {kind}。", kind = kind);
        Finding::warning(title).likely().fix(fix)
    } else {
        let title = phrase!(
            "HPA {name} is not scaling: its target cannot be found, or was scaled to zero",
            "HPA {name} 没有在扩缩：找不到其目标，或目标已被缩容到零",
            name = name
        );
        Finding::warning(title).possible().fix(phrase!(
            "Check the kind, name and apiVersion in `scaleTargetRef`. If the target has no replicas, scale it to one to start the HPA.",
            "检查 `scaleTargetRef` 中的类型、名称和 apiVersion。如果目标没有副本，把它扩容到一个，HPA 才会开始工作。"
        ))
    };
    Some(
        draft
            .about(&hpa.id)
            .why(phrase!(
                "REPLICAS stays 0 if the HPA cannot read its target. An HPA also stops working while its target has no replicas.",
                "HPA 读不到目标时，REPLICAS 会一直是 0。目标没有副本时，HPA 也会停止工作。"
            ))
            .run(Command::describe("hpa", &hpa.id).step(phrase!("the message in the AbleToScale condition", "AbleToScale 的消息")))
            .proof(Proof::new(line, phrase!("no replicas and no metric", "没有副本，也没有指标"))),
    )
}

/// A new autoscaler has no metric for the first rounds. Source: kube-controller-manager,
/// `--horizontal-pod-autoscaler-sync-period` (15 s) and `--horizontal-pod-autoscaler-initial-readiness-delay` (30 s).
const GRACE_SECS: i64 = 120;

/// Older events are stale: the controller tries again every 15 seconds.
const STALE_SECS: i64 = 600;

/// An HPA without a metric, its proof, and whether the text states the reason.
type Blind = (ObjectRef, Proof, bool);

/// The HPAs that lack a metric.
fn blind(cluster: &Cluster) -> Vec<Blind> {
    let failed = |it: &&Event| it.reason.starts_with("FailedGet") && it.reason.ends_with("Metric");
    let event_of = |id: &ObjectRef| cluster.events_about(id).filter(failed).min_by_key(|it| it.age_secs.unwrap_or(i64::MAX));
    // A newer error about the target replaces those about metrics.
    let has_lost_target = |id: &ObjectRef| {
        let Some(metric_age) = event_of(id).and_then(|it| it.age_secs) else { return false };
        let mut errors = cluster.events_about(id).filter(|it| it.reason == "FailedGetScale");
        errors.any(|it| it.age_secs.is_some_and(|age| age < metric_age))
    };
    let note = || phrase!("the metric is unknown", "指标未知");
    let mut found = Vec::new();
    for hpa in cluster.others_of(&Kind::HorizontalPodAutoscaler) {
        let field = |name: &str| hpa.fields.get(name);
        let young = field("AGE").and_then(|it| crate::base::time::parse_age(&it.value)).is_some_and(|it| it < GRACE_SECS);
        // Scaled to zero: no pod has a metric.
        let off = field("REPLICAS").or(field("status.currentReplicas")).is_some_and(|it| it.value == "0")
            || hpa.condition("ScalingActive").is_some_and(|it| it.reason == "ScalingDisabled");
        let text = ["TARGETS", "Metrics", "Conditions"].into_iter().filter_map(field);
        // Below `Metrics:` each metric has a line of its own.
        let each = hpa.fields.iter().filter(|(key, _)| key.starts_with("Metrics.")).map(|(_, it)| it);
        let unknown = each.chain(text.clone()).find(|it| it.value.contains("<unknown>")).map(|it| it.span);
        let inactive = hpa.condition("ScalingActive").filter(|it| it.status == "False" && it.reason != "ScalingDisabled");
        let span: Option<Span> = inactive.as_ref().map(|it| it.span).or(unknown);
        // Without a target it reads no metric.
        let lost = hpa.condition("AbleToScale").is_some_and(|it| it.status == "False" && it.reason == "FailedGetScale");
        let missing = || without_target(cluster, hpa).is_some();
        if off || lost || has_lost_target(&hpa.id) || missing() || text.clone().next().is_some() && span.is_none() {
            continue;
        }
        let event = event_of(&hpa.id);
        let proof = match (event, span) {
            (Some(event), span) => {
                let proof = Proof::new(event.span, phrase!("the reason", "原因"));
                span.map_or(proof.clone(), |span| proof.and(span, note()))
            }
            (None, Some(span)) if !young => Proof::new(span, note()),
            _ => continue,
        };
        found.push((hpa.id.clone(), proof, event.is_some() || inactive.is_some()));
    }
    // HPAs that only events mention.
    for id in cluster.events.iter().filter(failed).filter_map(|it| it.object.as_ref()) {
        let listed =
            cluster.others.contains_key(id) || cluster.scope.covering(&Kind::HorizontalPodAutoscaler, id.namespace.as_deref()).is_some();
        if id.kind != Kind::HorizontalPodAutoscaler || listed || has_lost_target(id) || found.iter().any(|(it, _, _)| it == id) {
            continue;
        }
        if let Some(event) = event_of(id).filter(|it| it.age_secs.is_none_or(|age| age < STALE_SECS)) {
            found.push((id.clone(), Proof::new(event.span, phrase!("the reason", "原因")), true));
        }
    }
    found
}

fn finding(hpas: &[(ObjectRef, Proof)]) -> Option<Finding> {
    let ((first, proof), rest) = hpas.split_first()?;
    let name = first.name.as_str();
    let title = if rest.is_empty() {
        phrase!("HPA {name} cannot read its metric", "HPA {name} 读不到指标", name = name)
    } else {
        phrase!("{n} HPAs, including {name}, cannot read their metrics", "{n} 个 HPA 读不到指标：{name} 等", n = hpas.len(), name = name)
    };
    Some(
        Finding::warning(title)
            .about(first)
            .also(rest.iter().map(|(id, _)| id.clone()).collect())
            // Source: kubernetes/kubernetes pkg/controller/podautoscaler/horizontal.go, computeReplicasForMetrics.
            .why(phrase!(
                "With no metrics, an HPA keeps the current replica count. If only some metrics are missing, it can scale up \
                but not down.",
                "一个指标都读不到时，HPA 会保持副本数不变；如果还能读到其他指标，则只能扩容，不能缩容。"
            ))
            .fix(phrase!("Fix the error reported in the ScalingActive condition.", "修复 ScalingActive 状况报告的错误。"))
            .run(
                command!("kubectl describe hpa{of} {name}", of = namespace_flag(first), name)
                    .step(phrase!("the message in the ScalingActive condition", "ScalingActive 的消息")),
            )
            .run(
                command!("kubectl get apiservices")
                    .step(phrase!("whether the `metrics.k8s.io` APIs are available", "各 `metrics.k8s.io` API 是否可用？")),
            )
            .proof(
                rest.iter().filter_map(|(_, proof)| proof.iter().next()).fold(proof.clone(), |all, it| all.and(it.span, it.note.clone())),
            ),
    )
}
