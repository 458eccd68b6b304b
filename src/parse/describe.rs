//! What `kubectl describe` prints: its keys, its objects, and how its indentation is found again.

mod damage;
pub mod keys;
pub mod reading;
pub mod unflatten;
