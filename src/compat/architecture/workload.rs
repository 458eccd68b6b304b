//! The released module `layout::architecture::workload`, which only forwards to the model.

use crate::model::identity::WorkloadId;
use crate::model::pod::Pod;

/// The workload of a pod: its owner if known, else its name without the generated suffix.
pub fn name(pod: &Pod) -> &str {
    WorkloadId::around(pod).name()
}
