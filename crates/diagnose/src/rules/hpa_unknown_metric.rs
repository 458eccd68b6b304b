//! A `HorizontalPodAutoscaler` cannot read a metric, or its target does not exist.

use porthole_base::span::Span;
use porthole_model::event::Event;

use crate::prelude::*;
use crate::texts::rules_hpa_unknown_metric as texts;

pub(super) const RULE: Rule = Rule {
    summary: texts::summary(),
    needs: "kubectl get hpa, kubectl describe hpa …",
    depth: Depth::Failure,
    site: &[Site::Controllers],
    check,
    ..Rule::DEFAULT
};

fn check(input: &Input<'_>) -> Vec<Candidate> {
    // With a stated reason each gets a finding of its own; the others share one.
    let (explained, unexplained): (Vec<_>, Vec<_>) = blind(input).into_iter().partition(|(_, _, explained)| *explained);
    let hpas = |of: Vec<Blind>| of.into_iter().map(|(id, proof, _)| (id, proof)).collect::<Vec<_>>();
    let lost = input
        .others_of(&Kind::HorizontalPodAutoscaler)
        .filter_map(|hpa| without_target(input, hpa).or_else(|| without_replicas(input, hpa)));
    hpas(explained).chunks(1).chain([hpas(unexplained).as_slice()]).filter_map(finding).chain(lost).collect()
}

/// The target of an HPA and its place in the text: `Deployment/web` in a table and in a description.
fn target(hpa: &Other) -> Option<(ObjectRef, Span)> {
    let (kind, name, span) = match hpa.printed("spec.scaleTargetRef") {
        Some(it) => it.value.split_once('/').map(|(kind, name)| (kind, name, it.span))?,
        None => {
            let name = hpa.at("spec.scaleTargetRef.name")?;
            (hpa.at("spec.scaleTargetRef.kind")?.value.as_str(), name.value.as_str(), name.span)
        }
    };
    Some((ObjectRef { kind: Kind::parse(kind), namespace: hpa.id.namespace.clone(), name: name.to_owned() }, span))
}

/// The finding that the target does not exist, if a complete list of its kind lacks it.
fn without_target(cluster: &Cluster, hpa: &Other) -> Option<Candidate> {
    let (target, span) = target(hpa)?;
    let listed = cluster.scope.covering(&target.kind, target.namespace.as_deref())?;
    if cluster.others.contains_key(&target) {
        return None;
    }
    let (name, kind) = (hpa.id.name.as_str(), target.kind.name());
    let elsewhere = cluster.others.keys().find(|id| id.kind == target.kind && id.name == target.name);
    let fix = match elsewhere.and_then(|id| id.namespace.as_deref()) {
        Some(namespace) => say!(fix_create_hpa, kind, namespace),
        None => say!(fix_correct_scaletargetref),
    };
    Some(
        Candidate::warning(say!(title_hpa_nothing, name, kind, target = target.name))
            .likely()
            .about(&hpa.id)
            .why(say!(why_list_shows, kind))
            .fix(fix)
            .run(command!("kubectl describe hpa{of} {name}", of = namespace_flag(&hpa.id), name).suggest(say!(shows_message_abletoscale)))
            .proof(Proof::new(span, say!(note_scale_target)).and(listed.span, say!(note_target_not))),
    )
}

/// A row with unknown metrics and no replicas: the HPA cannot read its target, or the target was scaled to zero.
fn without_replicas(input: &Input<'_>, hpa: &Other) -> Option<Candidate> {
    let line =
        hpa.column("status.currentReplicas").filter(|it| it.value == "0" && hpa.text_at("summary.metrics").contains("<unknown>"))?.span;
    let (target, _) = target(hpa)?;
    let (written, kind) = (hpa.column("spec.scaleTargetRef")?.value.split('/').next()?, target.kind.name());
    // The controller accepts the kind as it is registered, or in lower case. Source: client-go, restmapper/discovery.go.
    let is_misspelt = written != kind && written != kind.to_lowercase() && written.eq_ignore_ascii_case(kind);
    // KEDA scales to zero by design, and events give the reason.
    let is_explained = hpa.id.name.starts_with("keda-hpa-") || input.others.contains_key(&target) && !is_misspelt;
    if is_explained || !input.has_had_time(hpa, GRACE_SECS) || input.history_of(&hpa.id).next().is_some() {
        return None;
    }
    let name = hpa.id.name.as_str();
    let draft = if is_misspelt {
        let title = say!(title_hpa_cannot_target, name, written, kind);
        let fix = say!(fix_set_scaletargetref, kind);
        Candidate::warning(title).likely().fix(fix)
    } else {
        let title = say!(title_hpa_not, name);
        Candidate::warning(title).possible().fix(say!(fix_check_kind))
    };
    Some(
        draft
            .about(&hpa.id)
            .why(say!(why_replicas_stays))
            .run(Command::describe("hpa", &hpa.id).suggest(say!(shows_message_abletoscale)))
            .proof(Proof::new(line, say!(note_no_replicas))),
    )
}

/// A new autoscaler has no metric for the first rounds. Source: kube-controller-manager,
/// `--horizontal-pod-autoscaler-sync-period` (15 s) and `--horizontal-pod-autoscaler-initial-readiness-delay` (30 s).
const GRACE_SECS: i64 = 120;

/// An HPA without a metric, its proof, and whether the text states the reason.
type Blind = (ObjectRef, Proof<Wording>, bool);

/// The HPAs that lack a metric.
fn blind(input: &Input<'_>) -> Vec<Blind> {
    let failed = |it: &&Event| it.reason.starts_with("FailedGet") && it.reason.ends_with("Metric");
    let event_of = |id: &ObjectRef| input.events_about(id).filter(failed).min_by_key(|it| it.age_secs.unwrap_or(i64::MAX));
    let note = || say!(note_metric_unknown);
    let mut found = Vec::new();
    for hpa in input.others_of(&Kind::HorizontalPodAutoscaler) {
        let young = hpa.at("summary.age").and_then(|it| porthole_base::time::parse_age(&it.value)).is_some_and(|it| it < GRACE_SECS);
        // Scaled to zero: no pod has a metric.
        let off = hpa.at("status.currentReplicas").is_some_and(|it| it.value == "0")
            || hpa.condition("ScalingActive").is_some_and(|it| it.reason == "ScalingDisabled");
        let text = [hpa.column("summary.metrics"), hpa.label("summary.metrics"), hpa.label("status.conditions")].into_iter().flatten();
        // Below `Metrics:` each metric has a line of its own.
        let each = hpa.below_label("summary.metrics").map(|(_, it)| it);
        let unknown = each.chain(text.clone()).find(|it| it.value.contains("<unknown>")).map(|it| it.span);
        let inactive = hpa.condition("ScalingActive").filter(|it| it.status == "False" && it.reason != "ScalingDisabled");
        let span: Option<Span> = inactive.as_ref().map(|it| it.span).or(unknown);
        // Without a target it reads no metric.
        let lost = hpa.condition("AbleToScale").is_some_and(|it| it.status == "False" && it.reason == "FailedGetScale");
        let missing = || without_target(input, hpa).is_some();
        let is_over = || event_of(&hpa.id).is_none() && input.history_of(&hpa.id).any(|it| failed(&it));
        if off || lost || is_over() || missing() || text.clone().next().is_some() && span.is_none() {
            continue;
        }
        let event = event_of(&hpa.id);
        let proof = match (event, span) {
            (Some(event), span) => {
                let proof = Proof::new(event.span, Wording::Empty);
                span.map_or(proof.clone(), |span| proof.and(span, note()))
            }
            (None, Some(span)) if !young => Proof::new(span, note()),
            _ => continue,
        };
        found.push((hpa.id.clone(), proof, event.is_some() || inactive.is_some()));
    }
    // HPAs that only events mention.
    for id in input.events().filter(failed).filter_map(|it| it.object.as_ref()) {
        let listed =
            input.others.contains_key(id) || input.scope.covering(&Kind::HorizontalPodAutoscaler, id.namespace.as_deref()).is_some();
        if id.kind != Kind::HorizontalPodAutoscaler || listed || found.iter().any(|(it, _, _)| it == id) {
            continue;
        }
        if let Some(event) = event_of(id) {
            found.push((id.clone(), Proof::new(event.span, Wording::Empty), true));
        }
    }
    found
}

fn finding(hpas: &[(ObjectRef, Proof<Wording>)]) -> Option<Candidate> {
    let ((first, proof), rest) = hpas.split_first()?;
    let name = first.name.as_str();
    let title = if rest.is_empty() { say!(title_hpa_cannot_metric, name) } else { say!(title_hpas_including, n = hpas.len(), name) };
    Some(
        Candidate::warning(title)
            .about(first)
            .also(rest.iter().map(|(id, _)| id.clone()).collect())
            // Source: kubernetes/kubernetes pkg/controller/podautoscaler/horizontal.go, computeReplicasForMetrics.
            .why(say!(why_no_metrics))
            .fix(say!(fix_fix_error))
            .run(command!("kubectl describe hpa{of} {name}", of = namespace_flag(first), name).suggest(say!(shows_message_scalingactive)))
            .run(command!("kubectl get apiservices").suggest(say!(shows_metrics_k8s)))
            .proof(
                rest.iter().filter_map(|(_, proof)| proof.iter().next()).fold(proof.clone(), |all, it| all.and(it.span, it.note.clone())),
            ),
    )
}
