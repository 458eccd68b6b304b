//! The lesson: a class for a projector, homework and worksheets.

mod asked_columns;
pub(crate) mod bilingual;
pub(crate) mod class;
mod class_card;
pub(crate) mod class_notes;
mod class_pause;
pub(crate) mod class_route;
pub(crate) mod class_rows;
pub(crate) mod class_start;
pub(crate) mod class_state;
pub(crate) mod class_strings;
pub(crate) mod effects;
pub(crate) mod excerpts;
pub(crate) mod homework;
pub(crate) mod journey;
mod outline;
pub(crate) mod plan;
pub(crate) mod pointer;
mod question_rows;
pub(crate) mod question_set;
pub(crate) mod second_window;
pub(crate) mod sheet;
pub(crate) mod strings;
pub(crate) mod view;
mod wrapped;
