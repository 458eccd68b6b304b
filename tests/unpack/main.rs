//! Archives: what is in them, what is refused of them, and that none of them ends the reading of anything else.
//! The crates `tar`, `zip` and `flate2` make the archives; what ours lists is what theirs list.

mod dumps;
mod properties;
mod reading;
mod refused;
mod support;
