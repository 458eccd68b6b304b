//! The lesson: a class for a projector, homework and worksheets.

mod asked_columns;
pub(crate) mod bilingual;
pub mod class;
mod class_card;
pub mod class_notes;
mod class_pause;
pub(crate) mod class_route;
pub mod class_rows;
pub(crate) mod class_start;
pub mod class_state;
pub mod class_strings;
pub mod effects;
pub(crate) mod excerpts;
pub mod homework;
pub(crate) mod journey;
mod outline;
pub(crate) mod plan;
pub mod pointer;
mod question_rows;
pub(crate) mod question_set;
pub mod second_window;
pub mod sheet;
pub mod strings;
pub mod view;
mod wrapped;
