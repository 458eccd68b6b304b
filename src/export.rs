//! Exports a [`Report`](crate::report::Report) as JSON, terminal text or Markdown, and a [`Scene`](crate::layout::scene::Scene) as SVG,
//! Mermaid or draw.io. Does no I/O.

pub mod about;
pub(crate) mod answer;
pub mod captions;
pub mod clean;
pub mod compared;
pub mod compose;
mod composer;
pub mod counts;
pub(crate) mod diff;
pub mod document;
pub mod drawio;
pub mod edge_purposes;
pub mod file_name;
pub mod handbook;
pub mod json;
pub(crate) mod json_text;
pub mod lesson;
pub mod line;
pub mod markdown;
pub mod mermaid;
pub(crate) mod next_step;
pub mod outline;
pub(crate) mod past_incident;
pub mod picture;
pub(crate) mod proof;
pub mod shared_comparison;
pub(crate) mod short;
pub(crate) mod short_comparison;
pub mod summary;
pub(crate) mod svg;
pub mod telling;
pub mod text;
pub mod whatif;
pub mod words;
pub mod wrap;
pub mod xml;
