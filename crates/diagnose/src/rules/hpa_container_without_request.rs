//! An autoscaler has a utilization target for a resource that a container of its workload does not request.

use porthole_base::span::Span;
use porthole_base::strings::truncate;
use porthole_catalogue::said::Said;
use porthole_model::graph::Relation;
use porthole_model::spec::Node;

use crate::families::wiring::{describe, described, is_unchosen};
use crate::prelude::*;
use crate::texts::rules_hpa_container_without_request as texts;

pub(super) const RULE: Rule = Rule {
    summary: texts::summary(),
    needs: "kubectl get hpa,deploy -o yaml",
    depth: Depth::Cause,
    phases: &[Phase::Run],
    site: &[Site::Controllers],
    check,
    ..Rule::DEFAULT
};

/// A target that is a percentage of the request.
struct Target<'a> {
    resource: &'a str,
    /// `None` for all containers.
    container: Option<&'a str>,
    span: Span,
}

fn check(input: &Input<'_>) -> Vec<Candidate> {
    let found: Vec<Candidate> = input.graph.of_kind("HorizontalPodAutoscaler").iter().filter_map(|hpa| finding(input, hpa)).collect();
    // The controller's own message names the container, and the catalogue reports it.
    let is_reported = !found.is_empty() && input.events().any(|it| Said::RequestMissing.is_in(&it.message));
    if is_reported { Vec::new() } else { found }
}

/// Source: kubernetes/kubernetes pkg/apis/autoscaling/v2/defaults.go: without metrics, the target is 80% of the CPU request.
fn targets(hpa: &Spec) -> Vec<Target<'_>> {
    if hpa.root.select("spec.metrics.*").is_empty() {
        let stated = hpa.root.at("spec.targetCPUUtilizationPercentage").map(|it| it.span);
        let is_default = hpa.is_complete() && hpa.annotation("autoscaling.alpha.kubernetes.io/metrics").is_none();
        let span = stated.or(is_default.then_some(hpa.span));
        return span.map(|span| Target { resource: "cpu", container: None, span }).into_iter().collect();
    }
    let metrics = hpa.root.select("spec.metrics.*.resource|containerResource").into_iter();
    let found = metrics.filter_map(|metric| {
        let percent = metric.at("target.averageUtilization").or(metric.get("targetAverageUtilization"))?;
        Some(Target { resource: metric.get("name")?.literal()?, container: metric.text_at("container"), span: percent.span })
    });
    found.collect()
}

/// Whether its state is unknown or shows a failure. An autoscaler that reads its metric got the request from somewhere else.
fn may_fail(cluster: &Cluster, hpa: &Spec) -> bool {
    let Some(other) = cluster.others.get(&hpa.id) else { return false };
    let has = |text: &str| other.values().any(|it| it.value.contains(text));
    let shows_state = hpa.form != Form::Manifest || other.column("summary.metrics").is_some() || is_unchosen(cluster, hpa);
    let is_reported = other.values().any(|it| Said::RequestMissing.is_in(&it.value));
    !is_reported && (!shows_state || has("<unknown>") || has("FailedGetResourceMetric"))
}

/// A request defaults to the limit.
fn has_request(holder: &Node, resource: &str) -> bool {
    holder
        .get("resources")
        .is_some_and(|it| it.has_placeholder() || it.select("requests|limits").iter().any(|section| section.get(resource).is_some()))
}

fn may_get_default(cluster: &Cluster, workload: &Spec, resource: &str) -> bool {
    let supplies = |item: &&Node| {
        item.text_at("type") == Some("Container")
            && item.select("defaultRequest|default|max|min").iter().any(|it| it.get(resource).is_some())
    };
    let mut ranges = cluster.graph.of_kind("LimitRange").iter().filter(|it| it.may_share_namespace(workload));
    ranges.any(|it| !it.is_complete() || it.root.select("spec.limits.*").iter().any(supplies))
}

/// Source: kubernetes/kubernetes `pkg/controller/podautoscaler/replica_calculator.go`, `calculatePodRequests`.
fn finding(cluster: &Cluster, hpa: &Spec) -> Option<Candidate> {
    let reference = cluster.graph.references_from(&hpa.id).iter().find(|it| it.relation == Relation::Scales)?;
    let workload = cluster.graph.spec(reference.targets.first()?).filter(|it| it.is_complete() && may_fail(cluster, hpa))?;
    let pod = workload.pod_spec()?;
    let (target, name) = targets(hpa).into_iter().find_map(|target| {
        let is_measured = |it: &&Node| target.container.is_none_or(|name| it.text_at("name") == Some(name));
        let container = workload.running_containers().into_iter().filter(is_measured).find(|it| !has_request(it, target.resource))?;
        let is_supplied = has_request(pod, target.resource) || may_get_default(cluster, workload, target.resource);
        container.get("name").filter(|_| !is_supplied).map(|name| (target, name))
    })?;
    let (resource, container) = (truncate(target.resource, 80), truncate(name.text()?, 80));
    Some(
        Candidate::warning(say!(title, hpa = hpa.name(), resource, container, workload = described(&workload.id)))
            .likely()
            .about(&hpa.id)
            .also(vec![workload.id.clone()])
            .why(say!(why))
            .fix(say!(fix, resource, container))
            .run(describe(&hpa.id, say!(shows)))
            .proof(Proof::new(name.span, say!(note_container_without)).and(target.span, say!(note_utilization_target))),
    )
}
