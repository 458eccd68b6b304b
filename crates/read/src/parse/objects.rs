//! API objects in JSON and YAML.

pub(crate) mod answer;
pub(crate) mod emit;
mod etcdctl;
pub(crate) mod json_lines;
pub mod json_text;
pub(crate) mod lines;
mod mixed_list;
pub mod of_path;
pub(crate) mod shape;
pub(crate) mod yaml_comments;
pub(crate) mod yaml_key;
pub(crate) mod yaml_lines;
pub(crate) mod yaml_manifest;
mod yaml_syntax;
