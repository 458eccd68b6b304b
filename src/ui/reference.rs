//! The reference and the search.

pub mod search;
pub mod search_strings;
pub mod strings;
pub mod view;
