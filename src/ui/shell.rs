//! The frame of the page: top bar, result screen, notices and keyboard shortcuts.

pub mod about_overlay;
mod breadcrumb;
pub mod busy;
pub mod clusters;
pub mod crash_notice;
pub mod document;
pub mod fragment;
pub mod full_screen;
pub mod handout;
pub mod key_strings;
pub mod keys;
pub mod keys_overlay;
pub mod licences;
mod moments;
pub mod notice_strings;
pub mod page;
pub mod print;
pub mod result;
pub mod stage;
pub mod stage_bar;
pub mod strings;
pub mod top_bar;
pub mod undo;
