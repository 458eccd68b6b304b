//! The areas beside the control plane and the namespaces.

use porthole_base::text;

use crate::canvas::Canvas;
use crate::diagram::card::ObjectCard;
use crate::diagram::chips::{GAP, group, words};
use crate::diagram::overview::areas::{Area, TRAFFIC, calls, talks_to};
use crate::diagram::overview::components::Components;
use crate::diagram::overview::scale::Scale;
use crate::diagram::overview::{fold, known, middle};
use crate::diagram::wires::Wire;
use crate::geometry::Rect;
use crate::scene::{Face, Head, Part};

const TITLE: f32 = 21.0;
/// A straight arrow needs this much common height at both ends.
const MIN_OVERLAP: f32 = 24.0;

pub(super) struct Column<'a> {
    pub areas: Vec<&'a Area>,
    pub scale: Scale,
}

impl Column<'_> {
    /// With the room for its arrows.
    pub(crate) fn width(&self) -> f32 {
        if self.areas.is_empty() { 0.0 } else { self.scale.column + self.scale.arrow }
    }

    pub(crate) fn wanted_height(&self) -> f32 {
        self.height(&self.counts(f32::INFINITY))
    }

    fn height(&self, counts: &[usize]) -> f32 {
        self.areas.iter().zip(counts).map(|(area, count)| self.area_height(area, *count)).sum::<f32>() - self.scale.down
    }

    fn area_height(&self, area: &Area, count: usize) -> f32 {
        let (shown, rest) = area.cards.split_at(count);
        let cards: f32 = shown.iter().enumerate().map(|(at, card)| self.size_of(card).1 + self.gap_after(shown, at)).sum();
        TITLE + cards + if rest.is_empty() { 0.0 } else { Face::ROW + GAP / 2.0 }
    }

    /// The head and the height of a card.
    fn size_of(&self, card: &ObjectCard) -> (Head, f32) {
        let head = ObjectCard::shared_head([card], self.scale.head, self.scale.column);
        (head, card.height(head, self.scale.column))
    }

    fn gap_after(&self, cards: &[ObjectCard], at: usize) -> f32 {
        if called_next(cards, at).is_some() { self.scale.down.max(18.0) } else { self.scale.down }
    }

    /// How many cards each area shows. The longest is folded first.
    fn counts(&self, limit: f32) -> Vec<usize> {
        let mut counts: Vec<usize> = self.areas.iter().map(|area| area.cards.len()).collect();
        while self.height(&counts) > limit {
            let Some(longest) = counts.iter_mut().rev().max().filter(|count| **count > 0) else { break };
            *longest -= 1;
        }
        counts
    }

    pub(crate) fn draw(&self, canvas: &mut Canvas, wires: &mut Vec<Wire>, x: f32, head_height: f32, limit: f32) {
        let (counts, pods_top) = (self.counts(limit), head_height + self.scale.arrow);
        let (mut y, mut spare) = (0.0, (limit - self.height(&counts)).max(0.0));
        for (area, count) in self.areas.iter().zip(counts) {
            let (shown, rest) = area.cards.split_at(count);
            // What talks to pods belongs beside them.
            let reaches_pods = shown.iter().any(|card| talks_to(card, "pods"));
            if reaches_pods || area.name == TRAFFIC {
                let shift = (pods_top + GAP - y).clamp(0.0, spare);
                (y, spare) = (y + shift, spare - shift);
            }
            let line = |y: f32, h: f32| Rect { x, y, w: self.scale.column, h };
            canvas.add(None, line(y, TITLE - 3.0), Part::section(group("area", area.name), words(area.title.phrase())));
            if area.name == TRAFFIC && !reaches_pods && y >= pods_top {
                wires.push(known(&group("area", area.name), &middle(), text!("requests from outside", "来自外部的请求")));
            }
            y += TITLE;
            for (at, card) in shown.iter().enumerate() {
                let (head, h) = self.size_of(card);
                let rect = line(y, h);
                card.draw(canvas, None, rect, head);
                wires.extend(wire_across(card, rect, head_height, pods_top));
                wires.extend(called_next(shown, at).map(|next| known(&card.id, &next.id, text!("connects to", "连接"))));
                y = rect.bottom() + self.gap_after(shown, at);
            }
            if !rest.is_empty() {
                ObjectCard::more(fold(area.name), rest, 0).draw_row(canvas, None, line(y - GAP / 2.0, Face::ROW));
                y += Face::ROW + GAP / 2.0;
            }
        }
    }
}

fn called_next(cards: &[ObjectCard], at: usize) -> Option<&ObjectCard> {
    let card = cards.get(at)?;
    cards.get(at + 1).filter(|next| calls(card, next))
}

/// The arrow to the band beside a card. Its other connections are drawn when it is selected.
fn wire_across(card: &ObjectCard, rect: Rect, head_height: f32, pods_top: f32) -> Option<Wire> {
    if rect.y + MIN_OVERLAP <= head_height && talks_to(card, "kube-apiserver") {
        return Some(known(&card.id, &Components::id(), text!("calls the API server", "调用 API Server")));
    }
    let is_beside_pods = rect.bottom() - MIN_OVERLAP >= pods_top;
    (is_beside_pods && talks_to(card, "pods")).then(|| known(&card.id, &middle(), text!("connects to pods", "连接 Pod")))
}
