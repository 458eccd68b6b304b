//! The numbers and the selector of a `PodDisruptionBudget`.

use crate::model::cluster::Other;
use crate::model::query::storage::storage_field;

/// A number of its status, by any of its names.
pub fn status_number(budget: &Other, names: [&str; 3]) -> Option<u32> {
    storage_field(budget, names).and_then(|it| it.value.parse().ok())
}

/// Current, desired and total pods, if known.
pub fn pod_counts(budget: &Other) -> (Option<u32>, Option<u32>, Option<u32>) {
    (
        status_number(budget, ["Status.Current", "status.currentHealthy", ""]),
        status_number(budget, ["Status.Desired", "status.desiredHealthy", ""]),
        status_number(budget, ["Status.Total", "status.expectedPods", ""]),
    )
}

/// Whether it demands all pods.
pub fn demands_all(budget: &Other) -> bool {
    let (_, desired, total) = pod_counts(budget);
    desired.zip(total).is_some_and(|(desired, total)| desired >= total)
}

/// The labels of its selector; empty if unknown.
pub fn selector(budget: &Other) -> Vec<(&str, &str)> {
    if let Some(seen) = storage_field(budget, ["Selector", "SELECTOR", ""]) {
        return seen.value.split([',', '\n']).filter_map(|pair| pair.trim().split_once('=')).collect();
    }
    let of_api =
        budget.fields.iter().filter_map(|(path, seen)| Some((path.strip_prefix("spec.selector.matchLabels.")?, seen.value.as_str())));
    of_api.collect()
}
