//! Writes a [`Report`](porthole_session::report::Report) as JSON, terminal text or Markdown, and a [`Scene`](porthole_layout::scene::Scene)
//! as SVG, Mermaid or draw.io. `svg` is the only painter, for the page too.
//!
//! It must not know the page, and does no I/O. Start reading at `compose/short_incident.rs`, which prints the parts of an
//! [`Answer`](porthole_diagnose::result::answer::Answer). The outputs choose how much of it fits, and decide nothing about the cluster.

pub mod about;
pub mod captions;
pub mod clean;
pub mod compared;
pub mod compose;
mod composer;
pub(crate) mod counts;
pub mod diff;
pub mod document;
pub mod drawio;
pub mod edge_purposes;
pub mod file_name;
pub mod handbook;
pub mod json;
pub mod json_text;
pub mod lesson;
pub mod line;
pub mod markdown;
pub mod mermaid;
pub(crate) mod outline;
pub mod past_incident;
pub mod picture;
pub mod proof;
pub mod shared_comparison;
pub mod short_comparison;
pub mod summary;
pub mod svg;
pub mod telling;
pub mod text;
pub mod whatif;
pub mod words;
pub mod wrap;
pub mod xml;
