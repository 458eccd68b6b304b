//! Small components that several features draw.

pub(crate) mod buttons;
pub(crate) mod clipboard;
pub(crate) mod command;
pub(crate) mod diff;
pub(crate) mod dom;
pub(crate) mod evidence;
pub(crate) mod fetched;
pub(crate) mod flags;
pub(crate) mod focus;
pub(crate) mod fold;
pub(crate) mod link_field;
pub(crate) mod menu;
pub(crate) mod modal;
pub(crate) mod prose;
pub(crate) mod resize;
pub(crate) mod room;
pub(crate) mod scroll;
pub(crate) mod severity;
pub(crate) mod stop_notice;
