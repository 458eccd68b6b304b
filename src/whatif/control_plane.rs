//! Describes the effects of a failure on the control plane.

use crate::whatif::Course;
use crate::whatif::situation::Situation;

pub mod address;
mod datastore;
mod leader;
mod told;

pub use told::why;

/// Adds the effects on the control plane to a course.
pub(super) fn tell(s: &Situation<'_>, course: &mut Course) {
    if s.control.writes() {
        told::goes_on(s, course);
        leader::tell(s, course);
        address::tell(s, course);
    } else {
        told::stands_still(s, course);
    }
}
