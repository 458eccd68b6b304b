//! The types of a finished diagnosis, which the outputs print. Start reading at `diagnosis.rs`.

pub mod answer;
pub mod diagnosis;
pub mod dismissal;
pub mod edit;
pub mod finding;
pub mod fix;
pub mod headline;
pub mod incident;
pub mod proof;
pub mod unexplained;
pub mod verdict;
