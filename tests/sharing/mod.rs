//! What leaves the user's machine: links, exports, and the masking of secrets in them.

mod cover;
mod escaping;
mod export;
mod export_diagrams;
mod export_summary;
mod free_text;
mod link;
mod link_format;
mod link_incident;
mod link_large;
mod masked_specs;
mod needed_values;
mod redact;
mod redact_outputs;
