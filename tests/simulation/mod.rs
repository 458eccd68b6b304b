//! Predictions: what-if, drains and reachability.

mod drains;
mod reach;
mod whatif;
