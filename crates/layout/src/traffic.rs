//! What the map needs to know about Services and routes, from any output format.

pub(crate) mod behind;
pub(crate) mod routes;
