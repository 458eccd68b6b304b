//! The inspector: everything about the selected part.

mod connections;
pub(crate) mod facts;
pub(crate) mod line;
pub(crate) mod purpose;
pub(crate) mod reach;
pub(crate) mod records;
pub(crate) mod strings;
pub(crate) mod summary;
pub(crate) mod view;
