//! Places the numbered steps of an incident's causal chain on a scene.

use std::collections::{BTreeMap, BTreeSet};

use porthole_layout::diagram::chips::heading_rect;
use porthole_layout::geometry::{Point, Rect};
use porthole_layout::scene::{Content, Drawn, Format, FrameRole, Health, Part, Scene};
use porthole_layout::steps::{MAX_TRIED, Step};
use porthole_model::object_ref::ObjectRef;
use porthole_model::part::PartId;

use crate::picture::locate::Located;

/// Maximum number of markers for one step, which may cover hundreds of similar pods.
const MAX_MARKERS: usize = 6;
/// Radius of a number's circle, in pixels.
pub const RADIUS: f32 = 11.0;
/// How far a number moves down to leave the heading above its part readable.
const BELOW_HEADING: f32 = 8.0;

/// The markers, as pairs of step index and location. A card has the first of its steps, so a later one can have no marker.
pub fn places(scene: &Scene, steps: &[Step]) -> Vec<(usize, Located)> {
    let wanted = steps.iter().flat_map(|it| it.about.iter().take(MAX_TRIED)).flatten();
    let found = closest(scene, &wanted.collect::<Vec<_>>());
    let mut places = Vec::new();
    let place_of = |about: &Vec<ObjectRef>, places: &[(usize, Located)]| {
        let is_free = |it: &Located| !takes_one(scene, *it) || places.iter().all(|(_, taken)| taken != it);
        let drawn = |it: &ObjectRef| found.get(it).copied().flatten().map(|(_, located)| located).filter(is_free);
        let (subject, also) = about.split_first()?;
        // A finding about several objects, such as etcd members, is marked on a part that contains all of them.
        drawn(subject).or_else(|| all_of(scene, also).filter(is_free)).or_else(|| also.iter().find_map(drawn))
    };
    for (at, step) in steps.iter().enumerate() {
        let before = places.len();
        for about in step.about.iter().take(MAX_TRIED) {
            if places.len() - before == MAX_MARKERS {
                break;
            }
            let Some(located) = place_of(about, &places) else { continue };
            let frame = frame_of_step(scene, located);
            if frame.is_some_and(|frame| places.iter().any(|(_, taken)| *taken == frame)) {
                continue;
            }
            let located = frame.unwrap_or(located);
            let inside = || kubelet_at_fault(scene, located).or_else(|| agent_at_fault(scene, located, about.get(1)?));
            let place = (at, if step.after.is_none() { inside().unwrap_or(located) } else { located });
            if !places.contains(&place) {
                places.push(place);
            }
        }
    }
    places
}

/// The number of a step. Only the cause and the steps that have a place are counted, so that no number is skipped.
pub fn number(places: &[(usize, Located)], step: usize) -> Option<usize> {
    let drawn: BTreeSet<usize> = places.iter().map(|(step, _)| *step).chain([0]).collect();
    drawn.iter().position(|own| *own == step).map(|at| at + 1)
}

/// Whether a place has at most one number, as cards, chips and frames do.
fn takes_one(scene: &Scene, place: Located) -> bool {
    let part = scene.parts.get(place.part).filter(|_| place.cell.is_none());
    part.is_some_and(|it| matches!(it.content, Content::Card(..) | Content::Chip(_) | Content::Band(_)))
}

/// The frame that has the number for all its cards.
fn frame_of_step(scene: &Scene, place: Located) -> Option<Located> {
    let part = scene.parts.get(place.part)?.parent?;
    scene.parts.get(part)?.frame().filter(|frame| frame.role != FrameRole::OtherIncident).map(|_| Located { part, cell: None })
}

/// The kubelet of the node at this place, if it is the cause. Every other kubelet is drawn as inferred.
fn kubelet_at_fault(scene: &Scene, place: Located) -> Option<Located> {
    let PartId::Node(name) = &scene.parts.get(place.part).filter(|_| place.cell.is_none())?.id else { return None };
    let is_kubelet = |it: &Part| matches!(&it.id, PartId::Component { product, node } if product == "kubelet" && node == name);
    scene.parts.iter().position(|it| is_kubelet(it) && it.presence == Drawn::Seen).map(|part| Located { part, cell: None })
}

/// The card of a pod on the node at this place, if it is red. The victims of a node are amber.
fn agent_at_fault(scene: &Scene, place: Located, pod: &ObjectRef) -> Option<Located> {
    let PartId::Node(name) = &scene.parts.get(place.part).filter(|_| place.cell.is_none())?.id else { return None };
    let is_on_node = |it: &Part| matches!(&it.id, PartId::Component { node, .. } if node == name) || it.is(pod);
    let is_agent = |it: &Part| is_on_node(it) && it.health == Health::Broken && it.objects.contains(pod);
    scene.parts.iter().position(is_agent).map(|part| Located { part, cell: None })
}

/// Whether a number with its middle at this point of the scene would cover a part of a band's heading.
fn covers_heading(scene: &Scene, x: f32, y: f32) -> bool {
    let number = Rect { x: x - RADIUS, y: y - RADIUS, w: 2.0 * RADIUS, h: 2.0 * RADIUS };
    scene.parts.iter().any(|it| match it.content {
        Content::Band(_) => heading_rect(it).overlaps(number),
        Content::Section { .. } => it.rect.overlaps(number),
        _ => false,
    })
}

/// The part with the fewest objects that contains all of `objects`, if there are several.
fn all_of(scene: &Scene, objects: &[ObjectRef]) -> Option<Located> {
    let holds = |it: &Part| it.focusable && objects.len() > 1 && objects.iter().all(|object| it.objects.contains(object));
    let parts = scene.parts.iter().enumerate().filter(|(_, it)| holds(it));
    parts.min_by_key(|(_, it)| it.objects.len()).map(|(part, _)| Located { part, cell: None })
}

/// The centres of the numbers, in pixels from the scene point `corner`. Each is at the upper left of its part, shifted sideways to avoid
/// overlaps.
pub fn numbers(scene: &Scene, places: &[(usize, Located)], corner: Point, scale: f32) -> Vec<Point> {
    let mut taken: Vec<Point> = Vec::new();
    for (_, located) in places {
        let rect = located.rect(scene).unwrap_or_default();
        let is_row = scene.parts.get(located.part).is_some_and(|part| part.face().is_some_and(|face| face.format == Format::Row));
        let is_band = scene.parts.get(located.part).is_some_and(Part::is_band);
        let (x, y) = match located.cell {
            // A row has other rows above it, so the number replaces its icon.
            None if is_row => (rect.x + 14.0, rect.center().y),
            None if is_band => (rect.x, rect.y),
            None if covers_heading(scene, rect.x, rect.y) => (rect.x - 4.0, rect.y + BELOW_HEADING),
            _ => (rect.x, rect.y),
        };
        let mut at = Point { x: (x - corner.x) * scale, y: (y - corner.y) * scale };
        let meets = |at: Point| taken.iter().any(|it| (it.x - at.x).abs() < 2.0 * RADIUS && (it.y - at.y).abs() < 2.0 * RADIUS);
        while meets(at) {
            at.x += 2.0 * RADIUS + 1.0;
        }
        taken.push(at);
    }
    taken
}

/// The arrows from causes to effects, as pairs of indices into `places`.
pub fn arrows(steps: &[Step], places: &[(usize, Located)]) -> Vec<(usize, usize)> {
    let first = |step: usize| places.iter().position(|(it, _)| *it == step);
    // Skip steps that are not drawn: their effects attach to the nearest ancestor that is.
    let shown_before = |mut step: usize| loop {
        step = steps.get(step)?.after?;
        if let Some(at) = first(step) {
            break Some(at);
        }
    };
    places.iter().enumerate().filter_map(|(to, (step, _))| Some((shown_before(*step)?, to))).collect()
}

/// The part that best stands for each object, with its distance. It takes one pass over the scene, which can list every pod of a cluster.
pub fn closest<'a>(scene: &Scene, wanted: &[&'a ObjectRef]) -> BTreeMap<&'a ObjectRef, Option<(usize, Located)>> {
    let mut found: BTreeMap<&ObjectRef, Option<(usize, Located)>> = wanted.iter().map(|object| (*object, None)).collect();
    if found.is_empty() {
        return found;
    }
    for (part, it) in scene.parts.iter().enumerate().filter(|(_, it)| it.focusable) {
        let mut offer = |object: &ObjectRef, objects: usize, cell: Option<usize>| {
            if let Some(best) = found.get_mut(object)
                && best.is_none_or(|(least, _)| objects < least)
            {
                *best = Some((objects, Located { part, cell }));
            }
        };
        for object in &it.objects {
            // Prefer the object's own part or card, then the chip of its workload, then its square, then any part that lists it.
            let distance = match (&it.content, &it.id) {
                _ if it.is(object) => 0,
                // A row with a part of a pod yields to the card of its workload.
                (Content::Card(face, _), PartId::Group { .. }) if face.format == Format::Row => 1,
                (Content::Card(..), _) => 0,
                (Content::Chip(_), PartId::Pod(_) | PartId::Product(_)) => 1,
                _ => 2 + it.objects.len(),
            };
            offer(object, distance, None);
        }
        for (cell, (object, _)) in it.cells.iter().flat_map(|it| &it.of).enumerate() {
            offer(object, 2, Some(cell));
        }
    }
    found
}

#[cfg(test)]
mod tests {
    use porthole_layout::canvas::Canvas;
    use porthole_layout::scene::{Cells, Content, Health, Texts};

    use super::*;

    fn pod(name: &str) -> ObjectRef {
        ObjectRef::pod(None, name)
    }

    /// A card for `a`, a tile whose squares are `b`, `c` and ten more.
    fn scene() -> Scene {
        let mut canvas = Canvas::default();
        let rect = |x: f32| Rect { x, y: 10.0, w: 80.0, h: 40.0 };
        canvas.add(None, rect(10.0), Part { objects: vec![pod("a")], ..Part::new(PartId::Pod(pod("a")), Content::Note(Texts::default())) });
        let tile = canvas.add(None, rect(200.0), Part::new(PartId::Node("n".into()), Content::Note(Texts::default())));
        let names = ["b", "c"].into_iter().map(str::to_owned).chain((0..10).map(|i| format!("p{i}")));
        let of = names.map(|it| (pod(&it), Health::Ok)).collect();
        canvas.set_cells(tile, Cells { at: Point { x: 200.0, y: 12.0 }, columns: 4, pitch: 8.0, of });
        canvas.finish()
    }

    fn steps(of: &[(Option<usize>, &[&str])]) -> Vec<Step> {
        of.iter()
            .map(|(after, about)| Step { after: *after, about: about.iter().map(|it| vec![pod("unseen"), pod(it)]).collect() })
            .collect()
    }

    #[test]
    fn steps_are_placed_on_parts_and_squares_and_arrows_skip_undrawn_steps() {
        let steps = steps(&[(None, &["a"]), (Some(0), &["nowhere"]), (Some(1), &["b", "c"])]);
        let places = places(&scene(), &steps);
        let at: Vec<_> = places.iter().map(|(step, it)| (*step, it.part, it.cell)).collect();
        assert_eq!(at, [(0, 0, None), (2, 1, Some(0)), (2, 1, Some(1))]);
        assert_eq!([0, 1, 2].map(|step| number(&places, step)), [Some(1), None, Some(2)]);
        assert_eq!(arrows(&steps, &places), [(0, 1), (0, 2)]);
        assert!(super::places(&scene(), &[]).is_empty());
    }

    #[test]
    fn the_cause_on_a_node_is_numbered_at_a_kubelet_that_the_text_shows() {
        let node = ObjectRef::node("n");
        let steps = [None, Some(0)].map(|after| Step { after, about: vec![vec![node.clone()]] });
        for (presence, expected) in [(Drawn::Seen, [1, 0]), (Drawn::Inferred, [0, 0])] {
            let mut canvas = Canvas::default();
            let rect = Rect { x: 0.0, y: 0.0, w: 80.0, h: 40.0 };
            let card = |id, content| Part { objects: vec![node.clone()], ..Part::new(id, content) };
            let kubelet = PartId::Component { product: "kubelet".into(), node: "n".into() };
            canvas.add(None, rect, card(PartId::Node("n".into()), Content::Note(Texts::default())));
            canvas.add(None, rect, Part { presence, ..card(kubelet, Content::Chip(Texts::default())) });
            assert_eq!(places(&canvas.finish(), &steps).iter().map(|(_, it)| it.part).collect::<Vec<_>>(), expected);
        }
    }

    #[test]
    fn the_markers_of_a_step_are_limited_and_do_not_overlap() {
        let names: Vec<String> = (0..10).map(|i| format!("p{i}")).collect();
        let steps = steps(&[(None, &names.iter().map(String::as_str).collect::<Vec<_>>())]);
        let scene = scene();
        let places = places(&scene, &steps);
        assert_eq!(places.len(), MAX_MARKERS);
        let numbers = numbers(&scene, &places, Point { x: 0.0, y: 0.0 }, 1.0);
        for (i, a) in numbers.iter().enumerate() {
            assert!(numbers.iter().skip(i + 1).all(|b| (a.x - b.x).abs() >= 2.0 * RADIUS || (a.y - b.y).abs() >= 2.0 * RADIUS));
        }
    }
}
