//! A workload against a `LimitRange`. Source: kubernetes/kubernetes plugin/pkg/admission/limitranger.

use porthole_base::strings::truncate;
use porthole_model::quantity::format_quantity;
use porthole_model::spec::Node;

use super::resources::{Workload, items, quantity};
use crate::families::wiring::{describe, described};
use crate::prelude::*;
use crate::texts::rules_manifest_exceeds_quota_limit_range as texts;

/// A value of the workload and the bound that it violates.
struct Violation<'a> {
    field: &'a Node,
    /// `limits.memory=2Gi`.
    actual: String,
    bound: &'a Node,
    /// What the bound is, such as "a maximum of".
    role: Wording,
}

pub(super) fn finding(workload: &Workload<'_>) -> Option<Candidate> {
    let mut ranges = workload.ranges.iter().copied().filter(|it| !it.is_partial);
    let (range, violation) = ranges.find_map(|range| Some((range, violation(workload, range)?)))?;
    Some(
        Candidate::warning(say!(
            title,
            workload = described(&workload.spec.id),
            actual = truncate(&violation.actual, 80),
            range = range.name(),
            role = violation.role,
            bound = truncate(violation.bound.text()?, 80)
        ))
        .confidence(if workload.spec.namespace() == range.namespace() { Confidence::Certain } else { Confidence::Likely })
        .about(&workload.spec.id)
        .also(vec![range.id.clone()])
        .why(say!(why))
        .fix(say!(fix))
        .run(describe(&range.id, say!(shows)))
        .proof(Proof::new(violation.field.span, say!(note_pod_value)).and(violation.bound.span, say!(note_limitrange))),
    )
}

fn violation<'a>(workload: &Workload<'a>, range: &'a Spec) -> Option<Violation<'a>> {
    let containers = workload.spec.containers();
    let in_container = |item: &'a Node| containers.iter().find_map(|container| of_container(workload, container, item));
    let in_pod = || items(range, "Pod").into_iter().flat_map(|item| item.select("max.*")).find_map(|bound| of_pod(workload, bound));
    items(range, "Container").into_iter().find_map(in_container).or_else(in_pod)
}

fn of_container<'a>(workload: &Workload<'a>, container: &'a Node, item: &'a Node) -> Option<Violation<'a>> {
    let compare = |side: &str, bound: &'a Node, is_outside: fn(i64, i64) -> bool, role: fn() -> Wording| {
        let field = container.get("resources")?.get(side)?.get(&bound.key)?;
        let actual = format!("{side}.{}={}", bound.key, field.text()?);
        is_outside(quantity(field)?, quantity(bound)?).then(|| Violation { field, actual, bound, role: role() })
    };
    let outside = ["limits", "requests"].into_iter().find_map(|side| {
        let above = |bound: &'a Node| compare(side, bound, |value, max| value > max, || say!(maximum));
        let below = |bound: &'a Node| compare(side, bound, |value, min| value < min, || say!(minimum));
        item.select("max.*").into_iter().find_map(above).or_else(|| item.select("min.*").into_iter().find_map(below))
    });
    let applies = |bound: &&'a Node| workload.value(container, "limits", &bound.key).is_some_and(|it| std::ptr::eq(it, *bound));
    let above_default = |bound: &'a Node| compare("requests", bound, |value, limit| value > limit, || say!(default_limit));
    outside
        .or_else(|| item.select("default.*").into_iter().filter(applies).find_map(above_default))
        .or_else(|| item.select("maxLimitRequestRatio.*").into_iter().find_map(|bound| of_ratio(workload, container, bound)))
}

fn of_ratio<'a>(workload: &Workload<'a>, container: &'a Node, bound: &'a Node) -> Option<Violation<'a>> {
    let (request, limit) = (workload.value(container, "requests", &bound.key)?, workload.value(container, "limits", &bound.key)?);
    let actual = format!("requests.{0}={1}, limits.{0}={2}", bound.key, request.text()?, limit.text()?);
    let is_above = i128::from(quantity(limit)?) * 1000 > i128::from(quantity(request)?) * i128::from(quantity(bound)?);
    is_above.then(|| Violation { field: limit, actual, bound, role: say!(maximum_ratio) })
}

fn of_pod<'a>(workload: &Workload<'a>, bound: &'a Node) -> Option<Violation<'a>> {
    let (total, field) = workload.per_pod("limits", &bound.key)?;
    let actual = format!("limits.{}={}", bound.key, format_quantity(&bound.key, total));
    (total > quantity(bound)?).then(|| Violation { field, actual, bound, role: say!(maximum_per_pod) })
}
