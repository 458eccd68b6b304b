//! Records → [`Cluster`](cluster::Cluster): objects, their relations, and where each fact was seen.
//! Knows Kubernetes; does not know how the text was written.
//!
//! Each question that rules, pictures and comparison ask about an object is one method here, which reads table columns, `describe` keys or
//! API paths: `Pod::has_finished`, `Other::replicas`, `Cluster::no_endpoints`. READY, STATUS and RESTARTS of a described pod and of an API
//! object are computed by the same code.

mod alert;
pub(crate) mod application;
pub mod autoscaler;
pub mod build;
pub(crate) mod calls;
pub mod change;
pub(crate) mod client;
pub mod cluster;
pub(crate) mod comparison;
pub mod component;
pub mod details;
pub mod event;
pub(crate) mod failed_read;
pub mod fields;
pub mod graph;
pub(crate) mod health;
pub(crate) mod hosting;
pub(crate) mod identity;
pub mod log_fact;
mod lookups;
mod masking;
pub mod moment;
pub(crate) mod newer;
pub mod node;
pub mod node_group;
pub(crate) mod node_trouble;
pub mod object_ref;
pub mod part;
pub mod pod;
pub(crate) mod pod_count;
pub mod pod_in;
pub mod pods;
pub(crate) mod probe;
pub mod product;
pub mod products;
pub mod provenance;
pub mod quantity;
pub mod query;
mod readiness;
pub mod recognise;
pub(crate) mod records;
pub(crate) mod remarks;
pub(crate) mod replaced;
mod rewrite;
pub(crate) mod rollout;
pub mod scope;
pub mod service;
pub mod signing;
pub(crate) mod spec;
pub mod statement;
pub(crate) mod status;
pub(crate) mod timing;
pub mod topology;
pub(crate) mod traffic;
pub(crate) mod unit;
pub(crate) mod unjudged;
mod variables;
pub mod workload;
pub(crate) mod writes;
