//! Sharing and exporting: links, files and images.

pub(crate) mod address;
pub(crate) mod assistant;
mod buttons;
pub(crate) mod cover;
pub(crate) mod export;
pub(crate) mod export_strings;
pub(crate) mod hiding;
pub(crate) mod homework;
pub(crate) mod hosted_page;
pub(crate) mod notice;
pub(crate) mod review;
pub(crate) mod strings;
pub(crate) mod view;
