//! The numbers and the selector of a `PodDisruptionBudget`.

use crate::model::cluster::Other;

#[doc(hidden)]
#[expect(deprecated, reason = "the released path")]
pub use crate::compat::unused::status_number;

/// Current, desired and total pods, if known.
pub fn pod_counts(budget: &Other) -> (Option<u32>, Option<u32>, Option<u32>) {
    let number = |path: &str| budget.known_at(path)?.value.parse().ok();
    (number("status.currentHealthy"), number("status.desiredHealthy"), number("status.expectedPods"))
}

/// Whether it demands all pods.
pub fn demands_all(budget: &Other) -> bool {
    let (_, desired, total) = pod_counts(budget);
    desired.zip(total).is_some_and(|(desired, total)| desired >= total)
}

/// The labels of its selector; empty if unknown.
pub fn selector(budget: &Other) -> Vec<(&str, &str)> {
    budget.labels_at("spec.selector").map(|(pairs, _)| pairs).unwrap_or_default()
}
