//! Small components that several features draw.

#[cfg(feature = "web")]
pub mod clipboard;
#[cfg(feature = "web")]
pub mod command;
#[cfg(feature = "web")]
pub(crate) mod diff;
#[cfg(feature = "web")]
pub mod evidence;
#[cfg(feature = "web")]
pub mod flags;
#[cfg(feature = "web")]
pub mod focus;
#[cfg(feature = "web")]
pub mod link_field;
#[cfg(feature = "web")]
pub mod menu;
#[cfg(feature = "web")]
pub mod modal;
#[cfg(feature = "web")]
pub mod prose;
#[cfg(feature = "web")]
pub mod scroll;
#[cfg(feature = "web")]
pub mod severity;
