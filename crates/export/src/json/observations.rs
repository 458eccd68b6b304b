//! Failing requests and recent changes in the JSON report.

use porthole_diagnose::read::standing::requests::{Outage, outages};
use porthole_model::cluster::Cluster;
use porthole_model::rollout::template::Difference;
use porthole_model::rollout::{Rollout, Rollouts};
use serde::Serialize;

use crate::json::object;
use crate::json::schema::ObjectJson;

#[derive(Debug, Serialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
pub(super) struct RequestsJson<'a> {
    #[serde(skip_serializing_if = "Option::is_none")]
    cluster: Option<usize>,
    subject: ObjectJson<'a>,
    /// As the log names it.
    backend: Option<&'a str>,
    /// The only path that fails, with `*` for an id.
    route: Option<&'a str>,
    failed: usize,
    total: usize,
    /// The HTTP status of the last failure.
    status: u16,
    /// The time of the first failure that was counted, in seconds since 1970.
    since: Option<i64>,
}

#[derive(Debug, Serialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
pub(super) struct RolloutJson<'a> {
    #[serde(skip_serializing_if = "Option::is_none")]
    cluster: Option<usize>,
    kind: String,
    namespace: Option<String>,
    name: String,
    revision: i64,
    age_seconds: i64,
    fields: Vec<FieldJson<'a>>,
}

/// An absent value is null. Both are null for scripts, annotations, arguments without a name, and several items of a list.
#[derive(Debug, Serialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
struct FieldJson<'a> {
    container: Option<&'a str>,
    field: String,
    before: Option<&'a str>,
    after: Option<&'a str>,
}

pub(super) fn failing_requests<'a>(cluster: &'a Cluster, index: Option<usize>) -> impl Iterator<Item = RequestsJson<'a>> {
    outages(cluster).into_iter().map(move |outage: Outage<'a>| RequestsJson {
        cluster: index,
        subject: object(outage.subject),
        backend: Some(outage.backend).filter(|name| !name.is_empty()),
        route: outage.route,
        failed: outage.failed(),
        total: outage.total(),
        status: outage.last_failure.status,
        since: outage.since().map(|time| time.0),
    })
}

pub(super) fn rollouts(cluster: &Cluster, index: Option<usize>) -> impl Iterator<Item = RolloutJson<'_>> {
    Rollouts::new(cluster).recent.into_iter().map(move |Rollout { workload, revision, age_secs, differences, .. }| RolloutJson {
        cluster: index,
        kind: workload.kind.name().to_owned(),
        namespace: workload.namespace,
        name: workload.name,
        revision,
        age_seconds: age_secs,
        fields: differences.into_iter().map(field).collect(),
    })
}

fn field(difference: Difference<'_>) -> FieldJson<'_> {
    let [before, after] = difference.values().unwrap_or_default();
    FieldJson { container: Some(difference.container).filter(|name| !name.is_empty()), field: difference.field, before, after }
}
