//! A text with its name.

/// One text of a payload.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Named {
    /// The name of the file or paste.
    pub name: String,
    /// The lines, each terminated by `\n`.
    pub text: String,
}
