//! Turns a [`Report`] into a [`Scene`], and into the rows of tables. The same report and
//! request always give the same picture.
//!
//! It must not know colours, fonts or the page, and it does not interpret messages: a card's words come from its finding. Start reading at
//! `draw` in `diagram.rs`.
//!
//! The diagram and the timeline are each a scene: parts with an identity, a health and a `Content`, which the painter words. Widths
//! of captions are estimates, in the longer of the two languages, so that switching the language moves nothing. `Cells` are squares, one
//! for each object, because 150,000 pods as separate parts would be too many.
//!
//! | To change | Look in |
//! |---|---|
//! | The level on which the diagram opens | `diagram::opening` |
//! | What a card says, on every level | `ObjectCard` in `diagram::card`. A level only chooses its size and place |
//! | The cluster level | `diagram::overview` |
//! | The node level | `diagram::hosts` |
//! | The level of a namespace or product, also where it is unfolded in the cluster | `diagram::map` |
//! | The level of one workload | `diagram::application` |
//! | The layers of callers and callees | `layered`, our own Sugiyama layout: `rust-sugiyama`, `dugong` and `elkrs` cannot fit a given width |
//! | The heights of a card | `Head` in `scene::face` |

pub(crate) mod architecture;
pub mod canvas;
mod counts;
pub mod diagram;
pub mod edge_purpose;
pub mod geometry;
pub(crate) mod health;
mod layered;
pub mod measure;
pub(crate) mod natural;
pub(crate) mod nodes;
pub(crate) mod objects;
pub mod request;
pub mod scene;
pub(crate) mod site;
pub mod steps;
pub mod table;
pub mod timeline;
pub(crate) mod traffic;

use porthole_session::report::Report;

use crate::request::{LayoutRequest, Picture};
use crate::scene::Scene;

/// Draws the requested picture.
pub fn layout(report: &Report, request: &LayoutRequest) -> Scene {
    match request.picture {
        Picture::Architecture | Picture::Nodes | Picture::Traffic => diagram::layout(report, request),
        Picture::Timeline => timeline::layout(report, request),
    }
}
