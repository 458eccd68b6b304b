//! Describes the effects of a failure on the control plane.

use crate::whatif::Course;
use crate::whatif::situation::Situation;

pub(crate) mod address;
mod datastore;
mod leader;
mod quorum;

pub(crate) use quorum::why;

/// Adds the effects on the control plane to a course.
pub(super) fn describe(s: &Situation<'_>, course: &mut Course) {
    if s.control.writes() {
        quorum::describe_degraded(s, course);
        leader::describe(s, course);
        address::describe(s, course);
    } else {
        quorum::describe_outage(s, course);
    }
}
