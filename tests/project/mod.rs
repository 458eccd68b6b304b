//! Checks of the project's own texts: translations and licence notices.

mod licences;
mod translations;
