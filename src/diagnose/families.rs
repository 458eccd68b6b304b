//! What several rules share, one file for each family of faults.

pub(crate) mod causal_links;
pub(crate) mod container_start;
pub(crate) mod dns;
pub(crate) mod duplicate_values;
pub(crate) mod etcd_members;
pub(crate) mod evictions;
pub(crate) mod image_pull;
pub(crate) mod init_wait;
pub(crate) mod jobs;
pub(crate) mod log_findings;
pub(crate) mod metrics;
pub(crate) mod node_trouble;
pub(crate) mod pending;
pub(crate) mod per_node;
pub(crate) mod pod_network;
pub(crate) mod pressure;
pub(crate) mod probes;
pub(crate) mod rbac_grant;
pub(crate) mod refused_pods;
pub(crate) mod scheduler;
pub(crate) mod service_log;
pub(crate) mod static_pod;
pub(crate) mod termination;
pub(crate) mod version_skew;
pub(crate) mod volume_mounts;
pub(crate) mod webhook;
