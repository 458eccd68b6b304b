//! Finds the edges upstream and downstream of a part.

use porthole_layout::scene::Scene;
use porthole_model::part::PartId;

/// The indices of all edges on paths from and to a part. An area includes the parts inside it.
pub(crate) fn lines(scene: &Scene, part: usize) -> Vec<usize> {
    let Some(start) = scene.parts.get(part) else { return Vec::new() };
    let mut inside: Vec<&PartId> = vec![&start.id];
    for (at, it) in scene.parts.iter().enumerate().skip(part + 1) {
        if is_inside(scene, at, part) {
            inside.push(&it.id);
        }
    }
    let mut path = Vec::new();
    for forward in [true, false] {
        let mut reached = inside.clone();
        let mut next = 0;
        while let Some(here) = reached.get(next).copied() {
            next += 1;
            for (at, edge) in scene.edges.iter().enumerate() {
                let (from, to) = if forward { (&edge.from, &edge.to) } else { (&edge.to, &edge.from) };
                if from == here {
                    if !path.contains(&at) {
                        path.push(at);
                    }
                    if !reached.contains(&to) {
                        reached.push(to);
                    }
                }
            }
        }
    }
    path
}

/// For each part, whether a card touches it: the card itself, the ends of its [`lines`], and what is inside or around these.
pub(super) fn touched(scene: &Scene, card: usize) -> Vec<bool> {
    let edges = lines(scene, card).into_iter().filter_map(|at| scene.edges.get(at));
    with_surroundings(scene, &edges.flat_map(|it| [&it.from, &it.to]).chain(scene.parts.get(card).map(|it| &it.id)).collect::<Vec<_>>())
}

/// For each part, whether it is at an end of these edges, or inside or around such a part.
pub(super) fn ends_of(scene: &Scene, edges: &[porthole_layout::scene::Edge]) -> Vec<bool> {
    with_surroundings(scene, &edges.iter().flat_map(|it| [&it.from, &it.to]).collect::<Vec<_>>())
}

fn with_surroundings(scene: &Scene, ids: &[&PartId]) -> Vec<bool> {
    let own: Vec<usize> = (0..).zip(&scene.parts).filter(|(_, it)| ids.contains(&&it.id)).map(|(at, _)| at).collect();
    (0..scene.parts.len()).map(|at| own.iter().any(|it| *it == at || is_inside(scene, *it, at) || is_inside(scene, at, *it))).collect()
}

fn is_inside(scene: &Scene, mut at: usize, outer: usize) -> bool {
    while let Some(parent) = scene.parts.get(at).and_then(|it| it.parent) {
        if parent == outer {
            return true;
        }
        at = parent;
    }
    false
}

#[cfg(test)]
mod tests {
    use porthole_layout::canvas::Canvas;
    use porthole_layout::geometry::Rect;
    use porthole_layout::scene::{Content, Edge, Health, Part, Texts};

    use super::*;

    /// The edges are a → b → c, d → b and d → e. Part b is inside an area.
    fn scene() -> Scene {
        let id = |name: &str| PartId::Product(name.to_owned());
        let mut canvas = Canvas::default();
        let rect = Rect { x: 0.0, y: 0.0, w: 9.0, h: 9.0 };
        let group = canvas.add(None, rect, Part::new(id("group"), Content::Band(None)));
        for name in ["a", "b", "c", "d", "e"] {
            canvas.add((name == "b").then_some(group), rect, Part::new(id(name), Content::Note(Texts::default())));
        }
        for (from, to) in [("a", "b"), ("b", "c"), ("d", "b"), ("d", "e")] {
            canvas.connect(Edge { from: id(from), to: id(to), points: Vec::new(), health: Health::Ok, label: None, purpose: None });
        }
        canvas.finish()
    }

    #[test]
    fn the_path_goes_both_ways_but_does_not_turn() {
        for (part, path) in [("a", vec![0, 1]), ("b", vec![1, 0, 2]), ("c", vec![1, 0, 2]), ("e", vec![3]), ("group", vec![1, 0, 2])] {
            let scene = scene();
            let at = scene.parts.iter().position(|it| it.id == PartId::Product(part.to_owned())).unwrap_or(usize::MAX);
            assert_eq!(lines(&scene, at), path, "{part}");
        }
        assert!(lines(&scene(), 99).is_empty());
        assert_eq!(touched(&scene(), 1), [true, true, true, true, false, false], "a touches b with its area, and c");
    }
}
