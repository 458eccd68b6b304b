//! The reference and the search.

#[cfg(feature = "web")]
pub mod search;
pub mod search_strings;
pub mod strings;
#[cfg(feature = "web")]
pub mod view;
