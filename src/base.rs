//! Building blocks that every layer may use. They import nothing from the other layers.

pub(crate) mod command_line;
pub(crate) mod failure;
pub(crate) mod folded;
pub mod i18n;
pub mod kind;
pub mod order;
pub(crate) mod placeholders;
pub(crate) mod pod_status;
pub(crate) mod scan;
pub(crate) mod sentences;
pub(crate) mod shell;
pub(crate) mod shell_kind;
pub mod span;
pub mod strings;
pub mod time;
pub mod tree;
pub mod visible;

/// Whether Porthole's own assertions are on. They are in debug builds; see `[profile.dev]` in `Cargo.toml`.
pub const CHECKED: bool = cfg!(checked);
