//! Log levels.

/// The level at which a program logged a message.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub enum Level {
    /// The message has no level.
    #[default]
    Unknown,
    Debug,
    Info,
    Warning,
    Error,
    /// The program exits.
    Fatal,
}
