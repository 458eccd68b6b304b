//! What every other crate builds on: translations, spans, times, object kinds, shell words, and a JSON and YAML tree with positions.
//!
//! It must not know any stage. Start reading at `i18n.rs` and `span.rs`: every sentence is a `Phrase`, and every fact has a `Span`.
//!
//! Each of these questions has one owner. Call it instead of searching a string or keeping your own list of words.
//!
//! | Question | Module |
//! |---|---|
//! | What did the user type? | `command_line` |
//! | Does this line suggest a failure, and how strongly? | `failure` |
//! | What does a pod's STATUS mean? | `pod_status` |
//! | How is a template filled in? | `template` |
//! | How long is `1m0.5s`? | `time::duration` |

pub mod command_line;
pub mod failure;
pub mod folded;
pub mod hosts;
pub mod i18n;
pub mod kind;
pub mod order;
pub mod placeholders;
pub mod pod_status;
pub mod scan;
pub mod sentences;
pub mod shell;
pub mod shell_kind;
pub mod span;
pub mod strings;
pub mod template;
pub mod time;
pub mod tree;
pub mod visible;
pub mod width;

/// Whether Porthole's own assertions are on. They are in debug builds; see `[profile.dev]` in `Cargo.toml`.
pub const CHECKED: bool = cfg!(checked);
