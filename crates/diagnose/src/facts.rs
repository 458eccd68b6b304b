//! Facts that change with Kubernetes releases, each with its source.

pub mod api_fields;
pub(crate) mod api_versions;
pub mod releases;
pub mod removals;
