//! What is drawn over a scene, in the page and in exported pictures: the numbered steps, the marks of a change, and the poster around it.

pub mod chain;
pub mod changes;
pub mod fates;
pub mod locate;
pub mod mark;
pub mod poster;
pub mod simulated;
pub mod steps;
pub mod symbols;
