//! Where in a cluster a finding happens. The diagnosis decides that, because it depends on the ids of rules and entries.

use porthole_diagnose::result::finding::Finding;
pub(crate) use porthole_diagnose::views::site::{Site, Whereabouts, of_object, stopped_kubelet};
use porthole_session::report::Report;

/// The part that fails or reports the error, and the part that it cannot reach or use; `None` if the text does not show it.
pub(crate) fn whereabouts(report: &Report, finding: &Finding) -> Option<Whereabouts> {
    porthole_diagnose::views::site::whereabouts(&report.cluster, finding)
}
