//! The first stage: what each message means.

pub(crate) mod innermost_error;
