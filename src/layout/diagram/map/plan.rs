//! The geometry of one namespace's map: its connected parts in layers, and below them the cards without arrows.

use crate::layout::diagram::chips::{GAP, column_width, per_row};
use crate::layout::diagram::map::selection::Selection;
use crate::layout::geometry::{Point, Rect, Size};
use crate::layout::layered::{self, Drawing, Edge, Node, Spacing};
use crate::layout::measure::caption_ems;
use crate::layout::scene::{Health, Symbol};

/// The numbers of cards that are tried when a namespace does not fit as a whole.
const COUNTS: [usize; 7] = [2, 6, 10, 15, 21, 28, 40];
/// Between two connected parts.
const APART: f32 = 22.0;
/// A downward map leaves this much beside its widest card for the arrows that pass.
const TRACKS: f32 = 36.0;

/// The widths to which cards are narrowed, so that their layers fit side by side.
const NARROWED: [f32; 5] = [220.0, 195.0, 175.0, 155.0, 140.0];

/// How the cards are arranged.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(in crate::layout::diagram) enum Style {
    /// From left to right if narrowing the cards makes that possible, and else downwards.
    Cut,
    Downwards,
    /// From left to right if that fits, and else downwards.
    Plain,
    /// The same with more space.
    Roomy,
    /// The same with nothing but the names.
    Small,
}

/// The first cards of a selection, placed.
#[derive(Clone, Default)]
pub(in crate::layout::diagram) struct Plan {
    pub size: Size,
    /// For each of the first cards.
    pub cards: Vec<Rect>,
    /// The index of each arrow between them, with its route.
    pub lines: Vec<(usize, Vec<Point>)>,
    /// Whether a connected part had to run downwards.
    pub is_cramped: bool,
}

/// The plans that are worth choosing from, each higher and better than the one before. The last has `most` cards, or all.
pub(super) fn plans(selection: &Selection, most: usize, width: f32) -> Vec<Plan> {
    let all = selection.unfolded.min(most);
    let mut counts = COUNTS.to_vec();
    counts.extend([selection.essential, selection.essential / 2]);
    counts.retain(|it| (1..all).contains(it));
    counts.sort_unstable();
    counts.dedup();
    let partial = counts.into_iter().flat_map(|count| [Style::Cut, Style::Plain].map(|style| (count, style)));
    let whole = [Style::Cut, Style::Downwards, Style::Plain, Style::Roomy].map(|style| (all, style));
    let mut kept: Vec<Plan> = Vec::new();
    for (count, style) in partial.chain(whole) {
        let plan = Plan::new(selection, count, style, width);
        kept.retain(|it| it.size.h < plan.size.h);
        kept.push(plan);
    }
    kept
}

impl Plan {
    pub fn new(selection: &Selection, count: usize, style: Style, width: f32) -> Self {
        let mut plan = Self { cards: vec![Rect::default(); count], size: Size { w: width, h: 0.0 }, ..Self::default() };
        let (singles, connected): (Vec<Vec<usize>>, Vec<Vec<usize>>) =
            components(selection, count).into_iter().partition(|it| it.len() == 1);
        let singles = singles.concat();
        // The cause is at the top, even if no arrow touches it.
        let singles_first = singles.first() == Some(&0) && selection.essential > 0;
        if singles_first {
            plan.add_grid(selection, &singles, style);
        }
        let drawings: Vec<_> = connected.iter().map(|members| plan.layers(selection, members, style)).collect();
        let mut rest = connected.iter().zip(drawings).peekable();
        while let Some(first) = rest.next() {
            let (mut used, mut row) = (first.1.0.size.w, vec![first]);
            while let Some(next) = rest.next_if(|(_, (it, _))| used + APART + it.size.w <= width) {
                used += APART + next.1.0.size.w;
                row.push(next);
            }
            let (mut x, y) = (((width - used) / 2.0).floor(), plan.next_top(style));
            for (members, (drawing, arrows)) in row {
                plan.size.h = plan.size.h.max(y + drawing.size.h);
                let w = drawing.size.w;
                plan.absorb(members, &arrows, drawing, Point { x, y });
                x += w + APART;
            }
        }
        if !singles_first {
            plan.add_grid(selection, &singles, style);
        }
        plan
    }

    fn next_top(&self, style: Style) -> f32 {
        match style {
            _ if self.size.h == 0.0 => 0.0,
            Style::Small => self.size.h + GAP,
            _ => self.size.h + APART,
        }
    }

    /// The drawing of a connected part, with the indices of its arrows.
    fn layers(&mut self, selection: &Selection, members: &[usize], style: Style) -> (Drawing, Vec<usize>) {
        let width = self.size.w;
        let node = |at: &usize, limit: f32| {
            let item = selection.items.get(*at)?;
            let is_small = style == Style::Small;
            Some(Node {
                size: item.size(is_small, if item.is_large() { width - TRACKS } else { limit.min(width - TRACKS) }),
                is_large: item.is_large() && !is_small,
                is_entry: item.symbol == Symbol::Entry,
            })
        };
        let nodes = |limit: f32| -> Vec<Node> { members.iter().filter_map(|at| node(at, limit)).collect() };
        let place = |at: usize| members.binary_search(&at).ok();
        let (mut edges, mut arrows) = (Vec::new(), Vec::new());
        for (at, arrow) in selection.arrows.iter().enumerate() {
            let Some((from, to)) = place(arrow.from).zip(place(arrow.to)) else { continue };
            let label = arrow.label.as_ref().map_or(0.0, |label| caption_ems(label) * 14.0 + 18.0);
            edges.push(Edge { from, to, class: arrow.health as u8, label });
            arrows.push(at);
        }
        let has_cross = arrows.iter().filter_map(|at| selection.arrows.get(*at)).any(|it| it.health == Health::Broken);
        let least = if has_cross { 38.0 } else { 34.0 };
        let (within, least, most) = match style {
            Style::Small => (GAP, 26.0, 34.0),
            Style::Roomy => (22.0, least, 110.0),
            _ => (10.0, least, 96.0),
        };
        let across = Spacing { width, within, between: (least, most) };
        let mut limits = std::iter::once(width).chain(NARROWED.into_iter().filter(|_| style == Style::Cut));
        let rightwards =
            if style == Style::Downwards { None } else { limits.find_map(|limit| layered::rightwards(&nodes(limit), &edges, across)) };
        self.is_cramped |= rightwards.is_none();
        let downwards = || {
            layered::downwards(&nodes(width), &edges, Spacing { between: (least + within - 10.0, most), within: within.min(14.0), width })
        };
        (rightwards.unwrap_or_else(downwards), arrows)
    }

    fn absorb(&mut self, members: &[usize], arrows: &[usize], drawing: Drawing, by: Point) {
        for (at, rect) in members.iter().zip(drawing.cards) {
            self.cards.get_mut(*at).into_iter().for_each(|it| *it = rect.shifted(by));
        }
        let moved = |line: Vec<Point>| line.into_iter().map(|it| it.shifted(by)).collect();
        self.lines.extend(arrows.iter().copied().zip(drawing.lines.into_iter().map(moved)));
    }

    /// Adds cards in rows of equal columns. A single row is centred.
    fn add_grid(&mut self, selection: &Selection, singles: &[usize], style: Style) {
        let (width, is_small) = (self.size.w, style == Style::Small);
        let items = || singles.iter().filter_map(|at| Some((*at, selection.items.get(*at)?)));
        let widest = items().map(|(_, it)| it.size(is_small, width).w).fold(0.0, f32::max);
        let may_cut = style == Style::Cut && self.cards.len() == selection.unfolded && items().all(|(_, it)| !it.is_large());
        let columns = per_row(width, if may_cut { widest.min(180.0) } else { widest });
        let w = column_width(width, columns, GAP).min(if singles.len() < columns && !is_small { widest.max(200.0) } else { width });
        let left = if is_small { 0.0 } else { ((width + GAP - singles.len().min(columns) as f32 * (w + GAP)) / 2.0).floor().max(0.0) };
        let mut y = self.next_top(style);
        for row in items().collect::<Vec<_>>().chunks(columns) {
            for (column, (at, item)) in row.iter().enumerate() {
                let rect = Rect { x: left + column as f32 * (w + GAP), y, w, h: item.height(is_small, w) };
                self.size.h = self.size.h.max(rect.bottom());
                self.cards.get_mut(*at).into_iter().for_each(|it| *it = rect);
            }
            y = self.size.h + GAP;
        }
    }
}

/// The connected parts among the first `count` cards, each sorted, in the order of their first cards.
fn components(selection: &Selection, count: usize) -> Vec<Vec<usize>> {
    let mut first: Vec<usize> = (0..count).collect();
    for arrow in &selection.arrows {
        if let Some((&one, &other)) = first.get(arrow.from).zip(first.get(arrow.to)).filter(|(one, other)| one != other) {
            first.iter_mut().filter(|it| **it == one.max(other)).for_each(|it| *it = one.min(other));
        }
    }
    let mut all = vec![Vec::new(); count];
    for (at, first) in first.into_iter().enumerate() {
        all.get_mut(first).into_iter().for_each(|it| it.push(at));
    }
    all.retain(|it| !it.is_empty());
    all
}
