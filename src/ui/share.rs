//! Sharing and exporting: links, files and images.

pub(crate) mod address;
pub(crate) mod assistant;
mod buttons;
pub(crate) mod cover;
pub mod export;
pub mod export_strings;
pub(crate) mod hiding;
pub(crate) mod homework;
pub(crate) mod hosted_page;
pub mod notice;
pub(crate) mod review;
pub mod strings;
pub mod view;
