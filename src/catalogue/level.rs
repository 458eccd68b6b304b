//! How bad a program says it is.

/// How loud a sentence is.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub enum Level {
    /// It does not say.
    #[default]
    Unknown,
    /// For those who look for faults in the program.
    Debug,
    /// All is well.
    Info,
    /// Worth a look.
    Warning,
    /// Something failed.
    Error,
    /// The program ends.
    Fatal,
}
