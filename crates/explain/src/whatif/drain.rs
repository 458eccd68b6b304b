//! What `kubectl drain --ignore-daemonsets --delete-emptydir-data` does.
//!
//! `budgets` and `pods` read the paste, `simulation` runs the evictions, `plan` decides, and `timeline` and `headline` write the text.

mod budgets;
mod headline;
mod plan;
mod pods;
mod simulation;
mod timeline;

use porthole_diagnose::command::fit_all;
use porthole_diagnose::result::finding::Step;
use porthole_model::cluster::Cluster;

use crate::whatif::Course;
use crate::whatif::drain::plan::Plan;
use crate::whatif::failure::{Failure, What};
use crate::whatif::known::Known;
use crate::whatif::situation::Situation;

/// The result of a drain.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum DrainVerdict {
    /// All pods are evicted. Their replacements may still be Pending.
    Completes,
    /// kubectl waits until an operator intervenes.
    Hangs,
    /// kubectl exits with an error.
    Fails,
    /// The paste does not decide it. The output of these commands would.
    CannotTell(Vec<Step>),
}

/// The result of `kubectl drain NODE --ignore-daemonsets --delete-emptydir-data`.
pub fn drain_verdict(cluster: &Cluster, node: &str) -> DrainVerdict {
    let known = Known::new(cluster);
    let failures = [Failure::new(What::Drain, node)];
    let situation = Situation::new(&known, &failures);
    let mut verdict = if situation.control.is_usable() { Plan::new(&situation).verdict() } else { DrainVerdict::Fails };
    if let DrainVerdict::CannotTell(steps) = &mut verdict {
        fit_all(cluster, steps);
    }
    verdict
}

/// Adds the drain to a course.
pub(super) fn describe(s: &Situation<'_>, course: &mut Course) {
    if s.drained.is_empty() {
        return;
    }
    if s.control.is_usable() {
        let plan = Plan::new(s);
        timeline::describe(s, &plan, course);
        headline::describe(s, &plan, course);
    } else {
        headline::without_api(course);
    }
}
