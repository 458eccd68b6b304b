//! The workloads of a cluster, each with its pods.

mod alike;
pub(crate) mod gather;
pub(crate) mod owner;
