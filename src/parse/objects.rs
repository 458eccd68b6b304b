//! API objects in JSON and YAML.

pub mod answer;
pub mod emit;
mod etcdctl;
pub mod json_lines;
pub mod json_text;
pub mod lines;
mod mixed_list;
pub mod of_path;
pub mod shape;
pub(crate) mod yaml_comments;
pub(crate) mod yaml_key;
pub mod yaml_lines;
pub(crate) mod yaml_manifest;
mod yaml_syntax;
