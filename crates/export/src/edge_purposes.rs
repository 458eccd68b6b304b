//! Describes the edges of a diagram: which component connects to which, why, and on which port.

use porthole_base::i18n::Lang;
use porthole_base::text;
use porthole_layout::geometry::Point;
use porthole_layout::scene::{Caption, Edge, Health, Part, Scene};
use porthole_model::part::PartId;

use crate::captions::caption_text;
use crate::svg::edge::painted_points;

/// The full description of an edge; `None` if it only shows grouping.
pub fn line(scene: &Scene, edge: &Edge, lang: Lang) -> Option<String> {
    let purpose = caption_text(edge.purpose.as_ref()?, lang);
    let end = |id: &PartId| scene.parts.iter().find(|it| it.id == *id).map(|it| name(scene, it, lang));
    let (from, to) = (end(&edge.from)?, end(&edge.to)?);
    let state = match (&edge.label, edge.health) {
        (Some(refused @ Caption::Refused), _) => caption_text(refused, lang),
        (_, Health::Broken) => text!("broken", "故障").get(lang).to_owned(),
        _ => return Some(format!("{from} → {to}: {purpose}")),
    };
    Some(format!("{from} → {to}: {purpose}; {state}"))
}

fn name(scene: &Scene, part: &Part, lang: Lang) -> String {
    if part.id == PartId::Quorum {
        return text!("the other members", "其他成员").get(lang).to_owned();
    }
    // The band around the namespaces can lack a title.
    let Some(title) = part.title() else { return text!("the namespaces", "各命名空间").get(lang).to_owned() };
    let title = caption_text(&title, lang);
    node_of(scene, part).map_or(title.clone(), |node| format!("{title} ({node})"))
}

/// The name of the node that encloses a part.
pub fn node_of<'a>(scene: &'a Scene, part: &Part) -> Option<&'a str> {
    let mut at = part.parent;
    while let Some(parent) = at.and_then(|index| scene.parts.get(index)) {
        if let PartId::Node(name) = &parent.id {
            return Some(name);
        }
        at = parent.parent;
    }
    None
}

/// The index of the nearest edge within `reach` of a point.
pub fn line_at(scene: &Scene, at: Point, reach: f32) -> Option<usize> {
    let distance = |a: Point, b: Point| {
        let (dx, dy) = (b.x - a.x, b.y - a.y);
        let share = (((at.x - a.x) * dx + (at.y - a.y) * dy) / (dx * dx + dy * dy).max(0.01)).clamp(0.0, 1.0);
        (a.x + share * dx - at.x).hypot(a.y + share * dy - at.y)
    };
    let of_edge = |edge: &Edge| {
        let points = painted_points(&edge.points);
        points.iter().zip(points.iter().skip(1)).map(|(a, b)| distance(*a, *b)).fold(f32::INFINITY, f32::min)
    };
    // A curve stays within the box around its corners.
    let is_near = |edge: &Edge| {
        let spans = |of: fn(&Point) -> f32| {
            edge.points.iter().any(|point| of(point) <= of(&at) + reach) && edge.points.iter().any(|point| of(point) >= of(&at) - reach)
        };
        spans(|point| point.x) && spans(|point| point.y)
    };
    let edges = scene.edges.iter().enumerate().filter(|(_, it)| it.purpose.is_some() && is_near(it)).map(|(at, it)| (at, of_edge(it)));
    edges.filter(|(_, distance)| *distance <= reach).min_by(|a, b| a.1.total_cmp(&b.1)).map(|(at, _)| at)
}

#[cfg(test)]
mod tests {
    use porthole_layout::canvas::Canvas;
    use porthole_layout::edge_purpose::EdgePurpose;
    use porthole_layout::geometry::Rect;
    use porthole_layout::scene::{Content, Texts};

    use super::*;

    fn scene() -> Scene {
        let mut canvas = Canvas::default();
        for (id, name, x) in [(PartId::Kubectl, "kubectl", 0.0), (PartId::Endpoint, "api:6443", 100.0)] {
            let card = Part::new(id, Content::Note(Texts::new(Caption::Verbatim(name.to_owned()))));
            canvas.add(None, Rect { x, y: 0.0, w: 40.0, h: 40.0 }, card);
        }
        canvas.connect(Edge {
            from: PartId::Kubectl,
            to: PartId::Endpoint,
            points: vec![Point { x: 40.0, y: 20.0 }, Point { x: 100.0, y: 20.0 }],
            health: Health::Broken,
            label: None,
            purpose: Some(Caption::Talks { what: EdgePurpose::Command, port: "6443".to_owned(), is_configured: false }),
        });
        canvas.finish()
    }

    #[test]
    fn a_line_says_who_and_why_and_where() {
        let expected = "kubectl → api:6443: all kubectl commands, over HTTPS; port 6443 (default; not shown in the text); broken";
        assert_eq!(line(&scene(), &scene().edges[0], Lang::En).as_deref(), Some(expected));
    }

    #[test]
    fn a_pointer_need_not_meet_it_exactly() {
        let at = |x, y| line_at(&scene(), Point { x, y }, 5.0);
        assert_eq!((at(70.0, 24.0), at(70.0, 26.0), at(110.0, 20.0)), (Some(0), None, None));
    }

    #[test]
    fn a_pointer_meets_a_curve_where_it_is_painted() {
        let mut scene = scene();
        scene.edges[0].points = [(0.0, 0.0), (10.0, 0.0), (210.0, 300.0)].map(|(x, y)| Point { x, y }).to_vec();
        let at = |x, y| line_at(&scene, Point { x, y }, 5.0);
        // A quarter along the curve, and a quarter along the straight line between its ends.
        assert_eq!((at(69.4, 46.9), at(60.0, 75.0)), (Some(0), None));
    }
}
