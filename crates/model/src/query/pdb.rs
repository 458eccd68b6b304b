//! The numbers and the selector of a `PodDisruptionBudget`.

use crate::cluster::Other;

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
