//! Sharing and exporting: links, files and images.

#[cfg(feature = "web")]
pub(crate) mod address;
#[cfg(feature = "web")]
pub(crate) mod assistant;
#[cfg(feature = "web")]
mod buttons;
pub(crate) mod comparison;
#[cfg(feature = "web")]
pub(crate) mod cover;
#[cfg(feature = "web")]
pub mod export;
pub mod export_strings;
pub(crate) mod headline;
#[cfg(feature = "web")]
pub(crate) mod hiding;
#[cfg(feature = "web")]
pub(crate) mod homework;
#[cfg(feature = "web")]
pub(crate) mod hosted_page;
#[cfg(feature = "web")]
pub mod notice;
#[cfg(feature = "web")]
pub(crate) mod review;
pub mod strings;
#[cfg(feature = "web")]
pub mod view;
