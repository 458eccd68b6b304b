//! The cache of the diagram changes no drawing.

use porthole_layout::diagram::level::Level;
use porthole_layout::diagram::{DiagramCache, DiagramRequest, draw, draw_cached};
use porthole_session::Session;
use porthole_teach::examples::EXAMPLES;

#[test]
fn earlier_diagrams_leave_no_trace_in_later_ones() {
    for example in EXAMPLES {
        let mut session = Session::default();
        for (name, text) in example.files {
            session.add(name, text.as_bytes().to_vec());
        }
        let (report, mut cache) = (session.analyze(), DiagramCache::default());
        let first = DiagramRequest { width: 1_000, height: 700, incident: Some(0), ..DiagramRequest::default() };
        let opened = report.cluster.pods.keys().map(|id| Level::Workload(id.clone()).chip()).collect();
        let namespace = report.cluster.pods.keys().next_back().and_then(|it| it.namespace.clone());
        for request in [
            DiagramRequest { opened, ..first.clone() },
            DiagramRequest { incident: Some(1), ..first.clone() },
            DiagramRequest { incident: None, namespace, ..first.clone() },
            first,
        ] {
            assert!(draw_cached(&report, &request, &mut cache) == draw(&report, &request), "{}: {request:?}", example.id);
        }
    }
}
