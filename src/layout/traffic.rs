//! What the map needs to know about Services and routes, from any output format.

pub mod behind;
pub mod ports;
pub mod routes;
