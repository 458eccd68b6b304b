//! Unpacking archives: their contents, the entries that are refused, and recovery from damage. The crates `tar`, `zip` and `flate2` create
//! the archives and serve as the reference.

mod dumps;
mod properties;
mod reading;
mod refused;
mod support;
mod xz;
