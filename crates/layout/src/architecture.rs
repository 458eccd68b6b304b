//! The parts of the node level that are no objects: kubectl, the endpoint, the quorum, and the purposes of the lines between them.

pub(crate) mod gather;
pub(crate) mod plan;
pub(crate) mod talks;
