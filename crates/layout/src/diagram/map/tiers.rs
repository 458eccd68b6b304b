//! The map of a namespace without arrows: its cards in titled columns, from the entry to the data.

use porthole_base::i18n::Text;
use porthole_base::text;
use porthole_model::component::Role;

use crate::diagram::chips::column_width;
use crate::diagram::map::inventory::Item;
use crate::geometry::{Rect, Size};
use crate::layered::{Drawing, Tier};
use crate::scene::Symbol;

const TITLES: [Text; 4] = [text!("Entry", "入口"), text!("Front end", "前端"), text!("Workloads", "工作负载"), text!("Data", "数据")];
/// The last words of the names of front ends.
const FRONT_ENDS: [&str; 5] = ["frontend", "ui", "web", "webapp", "www"];
/// The rows that a column of front ends may cost.
const MAX_EXTRA_ROWS: usize = 2;
const TITLE_HEIGHT: f32 = 22.0;
const MAX_CARD_WIDTH: f32 = 350.0;

pub(super) fn tier(item: &Item) -> Tier {
    match item.card.symbol {
        Symbol::Entry | Symbol::Role(Role::Ingress) => Tier::Entry,
        Symbol::Database | Symbol::Queue | Symbol::Volume => Tier::Data,
        _ => Tier::Application,
    }
}

/// The position of a card's title among [`TITLES`].
fn layer(item: &Item, has_front_ends: bool) -> usize {
    let is_front_end =
        item.card.symbol == Symbol::Workload && item.card.title().rsplit('-').next().is_some_and(|word| FRONT_ENDS.contains(&word));
    match tier(item) {
        Tier::Entry => 0,
        Tier::Application => 2 - usize::from(is_front_end && has_front_ends),
        Tier::Data => 3,
    }
}

/// The layers that have a card, and how they share the width.
pub(super) struct Tiers {
    /// Each with its title, the positions of its cards, and its number of columns.
    layers: Vec<(Text, Vec<usize>, usize)>,
    /// Whether the layers are below each other, because they do not fit side by side.
    pub is_stacked: bool,
    pub card_width: f32,
    gap: f32,
}

impl Tiers {
    /// No card is narrower than `least`, unless the room is. The front ends join the other workloads if that lets the layers fit, or saves rows.
    pub(crate) fn new(items: &[&Item], width: f32, least: f32, gap: f32) -> Self {
        let [apart, joined] = [true, false].map(|has_front_ends| Self::of_layers(items, width, least, gap, has_front_ends));
        if !joined.is_stacked && (apart.is_stacked || apart.rows() > joined.rows() + MAX_EXTRA_ROWS) { joined } else { apart }
    }

    fn of_layers(items: &[&Item], width: f32, least: f32, gap: f32, has_front_ends: bool) -> Self {
        let mut layers = Vec::new();
        for (at, title) in TITLES.into_iter().enumerate() {
            let members: Vec<usize> =
                (0..).zip(items).filter(|(_, item)| layer(item, has_front_ends) == at).map(|(position, _)| position).collect();
            layers.extend((!members.is_empty()).then_some((title, members, 1)));
        }
        let room = (1..=items.len()).rev().find(|columns| column_width(width, *columns, gap) >= least).unwrap_or(1);
        let columns_for = |rows: usize| layers.iter().map(|(_, members, _)| members.len().div_ceil(rows)).sum::<usize>();
        let rows = (1..=items.len()).find(|rows| columns_for(*rows) <= room);
        let used = rows.map_or(room, columns_for);
        for (_, members, columns) in &mut layers {
            *columns = rows.map_or(room, |rows| members.len().div_ceil(rows));
        }
        Self { layers, is_stacked: rows.is_none(), card_width: column_width(width, used, gap).min(MAX_CARD_WIDTH), gap }
    }

    fn rows(&self) -> usize {
        self.layers.iter().map(|(_, members, columns)| members.len().div_ceil(*columns)).max().unwrap_or(0)
    }

    /// Places cards of these heights. A single layer needs no title.
    pub(crate) fn draw(&self, heights: &[f32]) -> (Drawing, Vec<(Text, Rect)>) {
        let (w, gap) = (self.card_width, self.gap);
        let mut cards: Vec<Rect> = heights.iter().map(|h| Rect { x: 0.0, y: 0.0, w, h: *h }).collect();
        let (mut titles, mut left, mut top) = (Vec::new(), 0.0, 0.0);
        for (title, members, columns) in &self.layers {
            let mut y = top;
            if self.layers.len() > 1 {
                titles.push((*title, Rect { x: left, y, w: w.min(110.0), h: TITLE_HEIGHT - 4.0 }));
                y += TITLE_HEIGHT + 4.0;
            }
            for row in members.chunks(*columns) {
                let mut bottom = y;
                for (column, at) in row.iter().enumerate() {
                    let Some(card) = cards.get_mut(*at) else { continue };
                    (card.x, card.y) = (left + column as f32 * (w + gap), y);
                    bottom = bottom.max(card.bottom());
                }
                y = bottom + gap;
            }
            if self.is_stacked {
                top = y;
            } else {
                left += *columns as f32 * (w + gap);
            }
        }
        let size = cards.iter().fold(Size::default(), |size, card| Size { w: size.w.max(card.right()), h: size.h.max(card.bottom()) });
        (Drawing { size, cards, lines: Vec::new() }, titles)
    }
}
