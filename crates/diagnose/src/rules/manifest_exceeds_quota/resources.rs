//! The requests and limits that the pods of a manifest get, after defaults.

use porthole_model::quantity::milli;
use porthole_model::spec::Node;

use crate::prelude::*;

/// A workload with the ranges of its namespace.
pub(super) struct Workload<'a> {
    pub spec: &'a Spec,
    pub ranges: Vec<&'a Spec>,
    /// The least number of pods that it runs at once.
    pub replicas: i64,
}

impl<'a> Workload<'a> {
    /// `None` if the text does not show what its pods will use, or it has none.
    pub(super) fn new(spec: &'a Spec, ranges: Vec<&'a Spec>) -> Option<Self> {
        let replicas = match spec.id.kind {
            Kind::Deployment | Kind::StatefulSet | Kind::ReplicaSet | Kind::ReplicationController => {
                spec.root.at("spec.replicas").map_or(Some(1), Node::int)?
            }
            Kind::Pod | Kind::DaemonSet | Kind::Job | Kind::CronJob => 1,
            _ => return None,
        };
        // Resources of the whole pod take the place of those of its containers.
        let is_known = spec.is_complete() && spec.pod_spec()?.get("resources").is_none();
        (is_known && replicas > 0).then_some(Self { spec, ranges, replicas })
    }

    /// The field that gives a container its value; `side` is `requests` or `limits`.
    /// Source: kubernetes/kubernetes pkg/apis/core/v1/defaults.go, `SetDefaults_Pod` and `SetDefaults_LimitRangeItem`.
    pub(super) fn value(&self, container: &'a Node, side: &str, resource: &str) -> Option<&'a Node> {
        let own = |side: &str| container.get("resources")?.get(side)?.get(resource);
        let defaults = if side == "limits" { "default|max" } else { "defaultRequest|default|max|min" };
        let by_range = || {
            let items = self.ranges.iter().copied().flat_map(|range| items(range, "Container"));
            items.flat_map(|item| item.select(defaults)).find_map(|it| it.get(resource))
        };
        own(side).or_else(|| own("limits")).or_else(by_range)
    }

    /// What one pod uses at least, in thousandths, and the field that contributes most.
    pub(super) fn per_pod(&self, side: &str, resource: &str) -> Option<(i64, &'a Node)> {
        let amount = |container: &'a Node| self.value(container, side, resource).and_then(|it| Some((quantity(it)?, it)));
        let (largest, field) = self.spec.containers().into_iter().filter_map(amount).max_by_key(|it| it.0)?;
        let sum = self.spec.running_containers().into_iter().filter_map(amount).map(|it| it.0).fold(0, i64::saturating_add);
        Some((sum.max(largest), field))
    }
}

/// The entries of a `LimitRange` for `Container` or `Pod`.
pub(super) fn items<'a>(range: &'a Spec, kind: &str) -> Vec<&'a Node> {
    range.root.select("spec.limits.*").into_iter().filter(|it| it.text_at("type") == Some(kind)).collect()
}

pub(super) fn quantity(field: &Node) -> Option<i64> {
    milli(field.literal()?)
}
