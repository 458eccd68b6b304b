//! A text with its name.

/// One text.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Named {
    /// A file's name, or that of a paste.
    pub name: String,
    /// Its lines, each ended by `\n`.
    pub text: String,
}
