//! The output of `kubectl describe`: its keys, its objects, and the repair of lost indentation.

mod damage;
pub mod keys;
pub mod reading;
pub(crate) mod unflatten;
