//! The last stage: words and commands.

pub(crate) mod coverage;
pub(crate) mod impact;
pub(crate) mod missing_input;
pub(crate) mod node_service;
pub(crate) mod placeholders;
pub(crate) mod shell;
pub(crate) mod shell_quote;
