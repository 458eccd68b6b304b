//! Draws a namespace or a product as a panel with its map.

use porthole_base::{phrase, text};
use porthole_model::part::PartId;

use crate::canvas::Canvas;
use crate::diagram::card::ObjectCard;
use crate::diagram::chips::{PAD, group, more_width, words};
use crate::diagram::map::inventory::Item;
use crate::diagram::map::plan::Plan;
use crate::diagram::map::selection::Selection;
use crate::geometry::{Point, Rect};
use crate::health::Readiness;
use crate::scene::{Caption, Content, Edge, Health, Part};

/// How many pods of these cards are ready, or else how many workloads they are.
pub(super) fn summary<'a>(items: impl Iterator<Item = &'a Item> + Clone) -> Option<Caption> {
    let count =
        items.clone().filter(|it| it.card.health != Health::Unknown).map(|it| it.card.count).fold(Readiness::default(), Readiness::plus);
    let workloads = u32::try_from(items.filter(|it| it.card.symbol.is_workload() && !it.is_hook).count()).unwrap_or(u32::MAX);
    if count.all > 0 { Some(count.caption()) } else { (workloads > 0).then_some(Caption::Workloads(workloads)) }
}

/// Draws the frame with its cards, and the outsiders beyond it. `around` is the part that holds all of them on the cluster level.
pub(super) fn draw(selection: &Selection, plan: &Plan, heading: &Part, around: Option<&PartId>) -> Canvas {
    let (mut canvas, by) = (Canvas::default(), Point { x: 0.0, y: -plan.top() });
    let (frame, width) = (plan.frame.shifted(by), plan.size.w);
    let whole = Rect { x: 0.0, y: 0.0, w: width, h: plan.height() };
    let outer = around.map(|id| canvas.add(None, whole, Part::new(id.clone(), Content::Band(None))));
    canvas.disable_focus_from(0);
    let band = canvas.add(outer, frame, heading.clone());
    draw_plan(&mut canvas, (band, outer), selection, plan, by);
    let rest = selection.items.get(plan.cards.len()..).unwrap_or_default();
    let first_beyond = |x: f32| plan.cards.iter().map(|(card, _)| card.x).filter(|own| *own >= x).reduce(f32::min);
    let (before, after) = (first_beyond(0.0).filter(|x| *x < frame.x), first_beyond(frame.right()));
    let titles =
        [("callers", before, text!("Called by", "调用方")), ("outside", after.filter(|_| rest.is_empty()), text!("Outside", "外部"))];
    for (name, x, title) in titles {
        let Some(x) = x else { continue };
        let line = Rect { x, y: frame.y + 7.0, w: 100.0, h: 18.0 };
        canvas.add(outer, line, Part::section(group("area", name), words(title.phrase())));
    }
    if !rest.is_empty() {
        let (n, id, cards) = (rest.len(), group("workloads", &selection.namespace), rest.iter().map(|item| &item.card));
        let more = if selection.has_only_faults && !rest.iter().any(|item| item.card.matters()) {
            ObjectCard::without_faults(&selection.namespace, cards)
        } else if rest.iter().all(|item| item.is_hook) {
            ObjectCard::fold(id, phrase!("{n} Helm ‹hook|hooks›", "{n} 个 Helm 钩子", n = n), cards)
        } else {
            ObjectCard::more(id, cards, 0)
        };
        // A frame beside outsiders may be too narrow for the chip.
        let w = after.map_or(more_width(frame.w), |x| more_width(width).min(width - x));
        let x = after.unwrap_or(frame.right() - PAD - w);
        canvas.add(if after.is_none() { Some(band) } else { outer }, Rect { x, y: frame.y + 4.0, w, h: 26.0 }, more.chip());
    }
    canvas
}

/// Draws the cards and arrows of a plan, moved by an offset. `parents` are those of the namespace's own cards and of the outsiders.
pub(in crate::diagram) fn draw_plan(canvas: &mut Canvas, parents: (usize, Option<usize>), selection: &Selection, plan: &Plan, by: Point) {
    for (title, line) in &plan.titles {
        let id = group("area", &format!("{}/{}", selection.namespace, title.en()));
        canvas.add(Some(parents.0), line.shifted(by), Part::section(id, words(title.phrase())));
    }
    for (item, (rect, head)) in selection.items.iter().zip(&plan.cards) {
        item.draw(canvas, if item.is_outside { parents.1 } else { Some(parents.0) }, rect.shifted(by), *head);
    }
    for (at, line) in &plan.lines {
        let Some(arrow) = selection.arrows.get(*at) else { continue };
        let Some((from, to)) = selection.items.get(arrow.from).zip(selection.items.get(arrow.to)) else { continue };
        canvas.connect(Edge {
            from: from.card.id.clone(),
            to: to.card.id.clone(),
            points: line.iter().map(|it| it.shifted(by)).collect(),
            health: arrow.health,
            label: arrow.label.clone(),
            purpose: Some(arrow.purpose.clone()),
        });
    }
}
