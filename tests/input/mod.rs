//! From bytes to a cluster: archives, formats, damaged pastes and arbitrary input.

mod bad_input;
mod calls;
mod collection;
mod folders;
mod formats;
mod logged_calls;
mod logs;
pub mod mangled;
mod narrow_tables;
mod recorded_outputs;
mod robustness;
mod table_columns;
mod tree;
mod truncated_input;
mod unpack;
