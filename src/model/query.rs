//! Questions about a cluster that the diagnosis, the pictures and what-if share. They return facts, never findings.

pub(crate) mod capacity;
pub(crate) mod demands;
pub(crate) mod labels;
pub(crate) mod node_choice;
pub mod node_fit;
pub mod pdb;
pub mod pods;
pub mod replicas;
pub mod services;
pub mod storage;
pub(crate) mod templates;
pub(crate) mod tolerations;
pub mod workload;
