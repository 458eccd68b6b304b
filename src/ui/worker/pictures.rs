//! Caches the layouts of the current report, so that resizing the window or returning to a view does not visit every pod again.

use porthole_layout::diagram::{DiagramCache, DiagramRequest, detailed_request, draw_cached};
use porthole_layout::layout;
use porthole_layout::request::{LayoutRequest, Picture};
use porthole_layout::scene::Scene;
use porthole_session::report::Report;

use crate::ui::worker::protocol::{Coded, Response, encode};

/// Must be replaced whenever the report changes.
#[derive(Default)]
pub(super) struct Pictures {
    diagram: DiagramCache,
    /// The last scene of each picture, as it is sent to the page.
    encoded: Vec<(LayoutRequest, Vec<u8>)>,
}

impl Pictures {
    pub(crate) fn diagram(&mut self, report: &Report, request: &DiagramRequest) -> Scene {
        draw_cached(report, request, &mut self.diagram)
    }

    pub(crate) fn scene(&mut self, report: &Report, request: &LayoutRequest) -> Scene {
        if request.picture == Picture::Architecture {
            self.diagram(report, &detailed_request(report, request))
        } else {
            layout(report, request)
        }
    }

    /// The encoded [`Response::Scene`].
    pub(crate) fn scene_response(&mut self, report: &Report, request: &LayoutRequest) -> Coded<Vec<u8>> {
        if let Some((_, bytes)) = self.encoded.iter().find(|(cached, _)| cached == request) {
            return Ok(bytes.clone());
        }
        self.encoded.retain(|(cached, _)| cached.picture != request.picture);
        let bytes = encode(&Response::Scene(self.scene(report, request)))?;
        self.encoded.push((request.clone(), bytes.clone()));
        Ok(bytes)
    }
}
