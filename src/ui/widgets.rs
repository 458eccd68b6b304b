//! Small components that several features draw.

pub(crate) mod buttons;
pub mod clipboard;
pub mod command;
pub(crate) mod diff;
pub(crate) mod dom;
pub mod evidence;
pub(crate) mod fetched;
pub mod flags;
pub mod focus;
pub(crate) mod fold;
pub mod link_field;
pub mod menu;
pub mod modal;
pub mod prose;
pub(crate) mod resize;
pub mod room;
pub mod scroll;
pub mod severity;
pub(crate) mod stop_notice;
