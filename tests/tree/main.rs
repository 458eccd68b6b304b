//! JSON and YAML as trees: every construct that kubectl prints or people write, what is left over, and that nothing before a cut is lost.

mod constructs;
mod json;
mod support;
mod truncated;
mod yaml;
