//! The released module `layout::architecture::workload`, which only forwards to the model.

use crate::model::pod::Pod;
use crate::model::query::workload::group_name;

/// The workload of a pod: its owner if known, else its name without the generated suffix.
pub fn name(pod: &Pod) -> &str {
    group_name(pod)
}
