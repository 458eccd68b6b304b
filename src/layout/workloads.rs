//! The workloads of a cluster, each with its pods.

mod alike;
pub mod gather;
pub mod owner;
