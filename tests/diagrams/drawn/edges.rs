//! Invariants of the edges in every diagram.

use porthole_layout::geometry::{Point, Rect};
use porthole_layout::scene::{Content, Scene};
use porthole_model::part::PartId;

/// The lines that break one of these rules.
pub fn line_faults(scene: &Scene) -> Vec<String> {
    let find = |id: &PartId| scene.parts.iter().find(|it| it.id == *id).expect("an edge of a part");
    let mut found = Vec::new();
    for edge in &scene.edges {
        let name = format!("{:?} → {:?} by {:?}", edge.from, edge.to, edge.points);
        if !on_border(find(&edge.from).rect, edge.points[0]) || !on_border(find(&edge.to).rect, *edge.points.last().unwrap()) {
            found.push(format!("{name} is off a border"));
        }
        for pair in edge.points.windows(2) {
            if pair[0].x != pair[1].x
                && pair[0].y != pair[1].y
                && find(&edge.from).frame().is_none()
                && !find(&edge.from).face().is_some_and(|face| face.format == porthole_layout::scene::face::Format::Card)
            {
                found.push(format!("{name} is slanted"));
            }
            let cards = scene
                .parts
                .iter()
                .filter(|it| !matches!(it.content, Content::Section { .. } | Content::Band(_) | Content::Frame(_) | Content::Label(_)));
            let crossed = cards.filter(|it| it.id != edge.from && it.id != edge.to && it.rect.overlaps(thin(pair[0], pair[1])));
            found.extend(crossed.map(|it| format!("{name} crosses {:?}", it.id)));
        }
    }
    found
}

fn thin(a: Point, b: Point) -> Rect {
    Rect { x: a.x.min(b.x) - 0.5, y: a.y.min(b.y) - 0.5, w: (a.x - b.x).abs() + 1.0, h: (a.y - b.y).abs() + 1.0 }
}

fn on_border(rect: Rect, p: Point) -> bool {
    let near = |a: f32, b: f32| (a - b).abs() < 0.01;
    let (within_x, within_y) = (p.x >= rect.x && p.x <= rect.right(), p.y >= rect.y && p.y <= rect.bottom());
    within_y && (near(p.x, rect.x) || near(p.x, rect.right())) || within_x && (near(p.y, rect.y) || near(p.y, rect.bottom()))
}
