//! Records → [`Cluster`](cluster::Cluster): objects, their relations, and where each fact was seen.
//! Knows Kubernetes; does not know how the text was written.
//!
//! Each question that rules, pictures and comparison ask about an object is one method here, which reads table columns, `describe` keys or
//! API paths: `Pod::has_finished`, `Other::replicas`, `Cluster::no_endpoints`. READY, STATUS and RESTARTS of a described pod and of an API
//! object are computed by the same code.

mod alert;
pub mod application;
pub(crate) mod autoscaler;
pub mod build;
pub mod calls;
pub mod change;
pub(crate) mod client;
pub mod cluster;
pub mod comparison;
pub mod component;
pub(crate) mod details;
pub mod event;
pub mod failed_read;
pub mod fields;
pub mod graph;
pub mod health;
pub mod hosting;
pub mod identity;
pub mod log_fact;
mod lookups;
mod masking;
pub mod moment;
pub mod newer;
pub mod node;
pub mod node_group;
pub mod node_trouble;
pub mod object_ref;
pub mod part;
pub mod pod;
pub mod pod_count;
pub mod pod_in;
pub(crate) mod pods;
pub mod probe;
pub mod product;
pub mod products;
pub mod provenance;
pub mod quantity;
pub mod query;
mod readiness;
pub mod recognise;
pub mod records;
pub mod remarks;
pub(crate) mod replaced;
mod rewrite;
pub mod rollout;
pub mod scope;
pub(crate) mod service;
pub mod signing;
pub mod spec;
pub mod statement;
pub mod status;
pub mod timing;
pub mod topology;
pub mod traffic;
pub mod unit;
pub mod unjudged;
mod variables;
pub mod workload;
pub mod writes;
