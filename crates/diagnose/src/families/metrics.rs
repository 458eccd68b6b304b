//! Autoscalers that wait for a metrics API.

use porthole_catalogue::said::Said;

use crate::prelude::*;
use crate::texts::families_metrics as texts;

/// The group of a metrics API, from the name of its `APIService`: `v1beta1.custom.metrics.k8s.io`. Defaults to the group for CPU and memory
/// if the finding names no `APIService`.
fn group(cause: &Candidate) -> Option<&str> {
    if cause.subject.kind != Kind::APIService {
        return Some("metrics.k8s.io");
    }
    let (_, group) = cause.subject.name.split_once('.')?;
    group.ends_with("metrics.k8s.io").then_some(group)
}

/// The autoscaler uses the API that does not answer.
pub(crate) fn explains_unread_metrics(input: &Input<'_>, cause: &Candidate, effect: &Candidate) -> Option<Wording> {
    let group = group(cause)?;
    let asks = |id: &ObjectRef| {
        let failed = |it: &&porthole_model::event::Event| it.reason.starts_with("FailedGet");
        match input.events_about(id).filter(failed).min_by_key(|it| it.age_secs.unwrap_or(i64::MAX)) {
            // Without requests there is no percentage, even if the metrics API works.
            Some(event) if Said::RequestMissing.is_in(&event.message) => false,
            Some(event) if group == "metrics.k8s.io" => {
                matches!(event.reason.as_str(), "FailedGetResourceMetric" | "FailedGetContainerResourceMetric")
            }
            Some(event) => event.message.contains(group),
            // `cpu: <unknown>/80%`; until 1.26 `<unknown>/80%`, also for CPU or memory.
            None => {
                let targets = input.others.get(id).and_then(|it| it.column("summary.metrics")).map_or("", |it| it.value.as_str());
                group == "metrics.k8s.io" && targets.contains("<unknown>") && targets.contains('%')
            }
        }
    };
    let asks = effect.objects().any(asks);
    asks.then(|| say!(autoscaler_reads_metrics))
}
