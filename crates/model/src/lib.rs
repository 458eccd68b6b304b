//! Builds the [`Cluster`](cluster::Cluster) from records: its objects, their relations, and where each fact was seen.
//!
//! It must not know findings, nor how the text was written. Start reading at `cluster.rs`, and then at `build/pod_row.rs`.
//!
//! Each question that rules, pictures and comparisons ask about an object is one method here, which reads table columns, `describe` keys or
//! API paths: `Pod::has_finished`, `Other::replicas`, `Cluster::no_endpoints`. READY, STATUS and RESTARTS of a described pod and of an API
//! object are computed by the same code.
//!
//! | Module | Decides |
//! |---|---|
//! | `build` | Each object's current state, which is that of its newest output. If nothing shows which is newer, the faulty state counts. A live object overrides its manifest |
//! | `build::texts` | Which sources are one text: successive pastes, and the files of a dump |
//! | `build::chronology` | Which output is newer, from the signs in `newer`, which `diff` uses too. Later stages ask `timing` |
//! | `build::earlier` | Where a later output replaces one that showed a failure. The state before that point becomes a separate `Cluster` |
//! | `build::api_groups` | Which kinds of the same name are different kinds |
//! | `identity` | Each pod's workload, and whether that is proved or guessed. `identity::workload` makes the `WorkloadId` that findings are compared by, and `identity::groups` the workloads of the diagram and the inspector |
//! | `client` | How the user runs kubectl, and whether a change reaches the cluster of the text |
//! | `provenance`, `observations`, `history` | Where a line came from and when; what the text shows beside objects; the earlier states |
//! | `spec` | What an object declares, in the shape of the API, whichever form was pasted |
//! | `graph` | References, selectors and calls, for rules, `reach`, what-if and diagrams alike |
//! | `readiness`, `status` | Whether a pod is ready, and the state of any other kind by the shape of its status |
//! | `traffic`, `rollout`, `comparison` | Which requests fail, and what changed |
//!
//! # Cost
//!
//! - The replicas of a workload each hold a copy of the same strings.
//! - Rarely used pod fields are parsed on demand, so check a pod's state before you read them.
//! - `build::footprint` estimates memory. After you add data to the model, run `make bench OPTIONS="--only limits"`.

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
pub mod history;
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
pub mod observations;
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
