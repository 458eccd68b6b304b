//! Keeps what was laid out for the current report, so that resizing the window or returning to a view does not visit every pod again.

use crate::layout::architecture::diagram_request;
use crate::layout::diagram::{DiagramCache, DiagramRequest, draw_cached};
use crate::layout::layout;
use crate::layout::request::{LayoutRequest, Picture};
use crate::layout::scene::Scene;
use crate::report::Report;
use crate::wire::encode;

/// Must be replaced whenever the report changes.
#[derive(Default)]
pub(super) struct Pictures {
    diagram: DiagramCache,
    /// The last scene of each picture, as it is sent to the page.
    encoded: Vec<(LayoutRequest, Vec<u8>)>,
}

impl Pictures {
    pub fn diagram(&mut self, report: &Report, request: &DiagramRequest) -> Scene {
        draw_cached(report, request, &mut self.diagram)
    }

    pub fn scene(&mut self, report: &Report, request: &LayoutRequest) -> Scene {
        if request.picture == Picture::Architecture { self.diagram(report, &diagram_request(request)) } else { layout(report, request) }
    }

    /// The bytes of `Some(scene)`.
    pub fn encoded(&mut self, report: &Report, request: &LayoutRequest) -> &[u8] {
        if self.encoded.iter().all(|(of, _)| of != request) {
            self.encoded.retain(|(of, _)| of.picture != request.picture);
            let bytes = encode(&Some(self.scene(report, request)));
            self.encoded.push((request.clone(), bytes));
        }
        self.encoded.iter().find(|(of, _)| of == request).map_or(&[], |(_, bytes)| bytes)
    }
}
