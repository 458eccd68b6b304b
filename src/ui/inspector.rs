//! The inspector: everything about the selected part.

mod connections;
pub mod facts;
pub(crate) mod purpose;
pub mod reach;
pub mod records;
pub mod strings;
pub mod summary;
pub mod view;
