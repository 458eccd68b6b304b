//! The reference and the search.

pub(crate) mod search;
pub(crate) mod search_strings;
pub(crate) mod strings;
pub(crate) mod view;
