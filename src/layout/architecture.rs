//! The parts of the node level that are no objects: kubectl, the endpoint, the quorum, and the purposes of the lines between them.

pub mod gather;
pub mod plan;
pub mod talks;
