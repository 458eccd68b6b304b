//! Logs on the stage: those of one workload merged by time, or the matches of a search in all of them.

pub(crate) mod reader;
mod rows;
pub(crate) mod view;
