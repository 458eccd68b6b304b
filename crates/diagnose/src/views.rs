//! What the outputs derive from a finished diagnosis, such as its steps, its key moments and where it happens. Nothing here changes a verdict.

pub mod ages;
pub mod alike;
pub mod chain_steps;
pub mod glance;
pub mod moments;
pub mod namespace_filter;
pub mod search;
pub mod site;
