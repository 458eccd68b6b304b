//! Writes a [`Report`](porthole_session::report::Report) as JSON, terminal text or Markdown, and a [`Scene`](porthole_layout::scene::Scene)
//! as SVG, Mermaid or draw.io. `svg` is the only painter, for the page too.
//!
//! It must not know the page, and does no I/O. Start reading at `answer.rs`, which has the headline and the subject of the answer. `short` has
//! the parts of an incident, and `next_step` the next step. The page, the terminal, Markdown, the text for an assistant and MCP print these
//! parts, and decide nothing.

pub mod about;
pub mod answer;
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
pub mod next_step;
pub(crate) mod outline;
pub mod past_incident;
pub mod picture;
pub mod proof;
pub mod shared_comparison;
pub mod short;
pub mod short_comparison;
pub mod summary;
pub mod svg;
pub mod telling;
pub mod text;
pub mod whatif;
pub mod words;
pub mod wrap;
pub mod xml;
