//! [`Report`](porthole_session::report::Report) → [`Scene`](scene::Scene): geometry only. The same report and request always give the same picture.
//!
//! The diagram and the timeline are each a [`Scene`](scene::Scene): parts with an identity, a health,
//! and typed captions that the painter translates. Captions are measured in the longer of the two languages, so that switching the language
//! moves nothing. `Cells` are squares, one for each object, because 150,000 pods as separate parts would be too many.

pub(crate) mod architecture;
pub mod canvas;
pub mod card;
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
pub mod table;
pub mod timeline;
pub(crate) mod traffic;
pub(crate) mod workloads;

use porthole_session::report::Report;

use crate::layout::request::{LayoutRequest, Picture};
use crate::layout::scene::Scene;

/// Draws the requested picture.
pub fn layout(report: &Report, request: &LayoutRequest) -> Scene {
    match request.picture {
        Picture::Architecture | Picture::Nodes | Picture::Traffic => diagram::layout(report, request),
        Picture::Timeline => timeline::layout(report, request),
    }
}
