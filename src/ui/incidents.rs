//! The left column: the verdict, the incidents with their proof, and the follow-up to the next command.

#[cfg(feature = "web")]
mod answer;
pub mod answer_strings;
#[cfg(feature = "web")]
pub(crate) mod background;
#[cfg(feature = "web")]
pub mod card;
#[cfg(feature = "web")]
mod cause_card;
#[cfg(feature = "web")]
pub mod dismissal;
pub mod dismissal_strings;
#[cfg(feature = "web")]
pub mod finding_note;
#[cfg(feature = "web")]
mod folds;
#[cfg(feature = "web")]
pub mod gaps;
pub mod headline_strings;
#[cfg(feature = "web")]
pub mod impact;
#[cfg(feature = "web")]
pub mod list;
#[cfg(feature = "web")]
mod next_step;
#[cfg(feature = "web")]
pub mod notes;
#[cfg(feature = "web")]
pub mod overview;
#[cfg(feature = "web")]
mod past;
#[cfg(feature = "web")]
mod receipt;
#[cfg(feature = "web")]
pub mod reply;
#[cfg(feature = "web")]
mod sequence;
#[cfg(feature = "web")]
mod short_steps;
pub mod stage_strings;
#[cfg(feature = "web")]
pub mod stages;
#[cfg(feature = "web")]
pub mod steps;
pub mod strings;
#[cfg(feature = "web")]
pub mod trail;
#[cfg(feature = "web")]
pub mod verdict;
pub mod verdict_strings;
#[cfg(feature = "web")]
pub mod view;
