//! [`Report`](crate::report::Report) → what is handed on: JSON for programs, text for a terminal, Markdown for an issue or a chat;
//! [`Scene`](crate::layout::scene::Scene) → Mermaid and draw.io.
//! Knows codecs; does not know files, colours or the DOM.

pub mod about;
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
pub mod lesson;
pub mod line;
pub mod markdown;
pub mod mermaid;
pub mod outline;
pub mod summary;
pub mod telling;
pub mod text;
pub mod whatif;
pub mod words;
pub mod wrap;
pub mod xml;
