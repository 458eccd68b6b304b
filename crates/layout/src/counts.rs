//! Removes from the scene of an excerpt the counts that would differ from the sender's.

use porthole_session::report::Report;
use porthole_session::report::excerpt::{Totals, is_excerpt};

use crate::scene::{Caption, Scene};

pub(super) fn without_partial_counts(report: &Report, mut scene: Scene) -> Scene {
    if !is_excerpt(&report.sources) {
        return scene;
    }
    // The excerpt for one incident has all pods of a workload, or none.
    let has_whole_workloads = Totals::carried_by(&report.sources).is_some();
    for part in &mut scene.parts {
        let is_workload = has_whole_workloads && part.is_card();
        part.retain_details(|it| match it {
            Caption::ReadyOf(..) => is_workload,
            Caption::PodsReady(..) | Caption::NodesReady(..) | Caption::Workloads(_) => false,
            _ => true,
        });
    }
    scene
}
