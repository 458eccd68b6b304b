//! The applications: for each open namespace, rows that lead from the entry through the Service and the workload to what it depends on.
//! The other namespaces are chips.

mod cards;
mod details;
mod flow;
mod links;
mod namespaces;
mod order;
mod row;
mod row_index;

use std::cmp::Reverse;
use std::collections::BTreeSet;

pub(super) use self::cards::short_kind;
use crate::layout::canvas::Canvas;
use crate::layout::card::Card;
use crate::layout::diagram::apps::namespaces::{Namespace, namespaces};
use crate::layout::diagram::chips::{GAP, LOW, NARROW, folded, grid, group, limited, per_row};
use crate::layout::diagram::fit::{Band, Wants};
use crate::layout::diagram::focus::Focus;
use crate::layout::diagram::wires::Wire;
use crate::layout::geometry::Rect;
use crate::layout::health::Ranked;
use crate::layout::scene::{Health, Scene};
use crate::model::object_ref::ObjectRef;
use crate::phrase;

/// Maximum number of namespaces that are open at once.
const MAX_OPEN: usize = 6;
/// Maximum number of lines for one namespace, unless the user has opened it.
const MAX_LINES: usize = 10;
const MAX_OPENED_LINES: usize = 40;
/// Maximum rows of namespace chips, unless the user has opened them.
const MAX_CHIP_ROWS: usize = 3;
/// The number of lines that makes a namespace worth opening.
const USEFUL_LINES: usize = 3;
/// With at most this many rows in total, spare space is used to show their details.
const MAX_DETAILED_ROWS: usize = 4;

/// One more line, for a namespace or for the chips of the folded ones.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Line {
    Of(usize),
    Chips,
}

/// The band of applications.
pub(super) struct Apps {
    /// The most important first.
    namespaces: Vec<Namespace>,
    /// Level `n` draws the first `n` of these. The next level adds the fields of the cards, and each further one a spare card to each row.
    lines: Vec<Line>,
    /// Each Service with the pods that its endpoints name, and the health of the line to them.
    behind: Vec<(ObjectRef, Vec<ObjectRef>, Health)>,
    wants: Wants,
}

impl Apps {
    pub fn new(report: &Ranked<'_>, focus: &Focus<'_>) -> Self {
        let mut all = namespaces(report, focus);
        let is_chosen = |it: &Namespace| focus.is_opened(&it.chip.id) || focus.is_opened(&group("workloads", &it.name));
        all.retain(|it| focus.request.namespace.as_ref().is_none_or(|only| *only == it.name));
        all.sort_by_cached_key(|it| {
            let importance = (Reverse(it.chip.health.max(Health::Unknown)), it.name.starts_with("kube-"), Reverse(it.entries()));
            (!is_chosen(it), it.rank().unwrap_or(usize::MAX), importance, Reverse(it.rows.len()))
        });
        let mut drawn = BTreeSet::new();
        for namespace in all.iter_mut().take(MAX_OPEN) {
            namespace.add_dependencies(report, focus, &mut drawn);
        }
        let row_count: usize = all.iter().map(|it| it.rows.len()).sum();
        if row_count <= MAX_DETAILED_ROWS {
            for row in all.iter_mut().flat_map(|it| &mut it.rows) {
                details::add(report, row, row_count == 1, &mut drawn);
            }
        }

        let mut plan = Plan { namespaces: &all, lines: Vec::new() };
        let open = || all.iter().enumerate().take(MAX_OPEN);
        for (at, it) in open() {
            if focus.is_opened(&group("workloads", &it.name)) {
                plan.grant(at, MAX_OPENED_LINES);
            } else if is_chosen(it) {
                plan.grant(at, USEFUL_LINES);
            }
        }
        if focus.is_opened(&group("namespace", "+")) {
            plan.lines.extend(std::iter::repeat_n(Line::Chips, all.len().min(MAX_OPENED_LINES)));
        }
        let forced = plan.lines.len();
        let touched = || open().filter(|(_, it)| it.rank().is_some());
        touched().take(1).for_each(|(at, it)| plan.grant(at, it.touched_lines().min(USEFUL_LINES)));
        touched().for_each(|(at, _)| plan.grant(at, 1));
        touched().for_each(|(at, it)| plan.grant(at, it.touched_lines().min(MAX_LINES)));
        let rank = touched().filter_map(|(_, it)| it.rank()).min().or(focus.request.namespace.as_ref().map(|_| 0));
        plan.grant(0, if focus.request.namespace.is_some() { MAX_LINES } else { 0 });
        let needed = rank.map(|rank| (plan.lines.len(), rank));
        // Beside an incident, a namespace that it does not touch opens only if there is room to spare.
        if rank.is_some() || focus.is_empty() {
            plan.grant(0, USEFUL_LINES);
        }
        let useful = plan.lines.len();
        plan.lines.extend(std::iter::repeat_n(Line::Chips, all.len().div_ceil(4).min(MAX_CHIP_ROWS).saturating_sub(1)));
        plan.grant(0, 2 * USEFUL_LINES);
        open().for_each(|(at, _)| plan.grant(at, USEFUL_LINES));
        open().for_each(|(at, _)| plan.grant(at, MAX_LINES));

        let lines = plan.lines;
        let behind = all.iter_mut().take(MAX_OPEN).flat_map(|it| std::mem::take(&mut it.behind)).collect();
        Self { wants: Wants { forced, needed, useful, max_level: lines.len() }, namespaces: all, lines, behind }
    }

    /// The references between the objects that were drawn.
    pub fn wires(&self, report: &Ranked<'_>, focus: &Focus<'_>, scene: &Scene) -> Vec<Wire> {
        links::wires(report, focus, scene, &self.behind)
    }
}

/// The order in which namespaces get their lines.
struct Plan<'a> {
    namespaces: &'a [Namespace],
    lines: Vec<Line>,
}

impl Plan<'_> {
    /// Adds lines for a namespace until it has `count`, or all that it can fill.
    fn grant(&mut self, at: usize, count: usize) {
        let wanted = self.namespaces.get(at).map_or(0, |it| it.rows.len().min(count));
        let granted = self.lines.iter().filter(|it| **it == Line::Of(at)).count();
        self.lines.extend(std::iter::repeat_n(Line::Of(at), wanted.saturating_sub(granted)));
    }
}

impl Band for Apps {
    fn draw(&self, level: usize, width: f32) -> Canvas {
        let count = |line: Line| self.lines.iter().take(level).filter(|it| **it == line).count();
        let detail = level.saturating_sub(self.lines.len());
        let mut canvas = Canvas::default();
        let mut y = 0.0;
        let mut chips: Vec<Card> = Vec::new();
        for (at, namespace) in self.namespaces.iter().enumerate() {
            match if at < MAX_OPEN { count(Line::Of(at)) } else { 0 } {
                0 => chips.push(namespace.chip.clone()),
                lines => y = flow::draw(&mut canvas, namespace, lines, detail, y, width) + GAP,
            }
        }
        let columns = if width < NARROW { 2 } else { per_row(width, 230.0) };
        let more = |rest: &[Card]| {
            folded(group("namespace", "+"), phrase!("{n} more ‹namespace|namespaces›", "另有 {n} 个命名空间", n = rest.len()), rest)
        };
        let (mut cards, more) = limited(&chips, columns * (1 + count(Line::Chips)), more);
        cards.extend(&more);
        grid(&mut canvas, None, &cards, Rect { x: 0.0, y, w: width, h: LOW }, columns.min(cards.len().max(2)));
        canvas
    }

    fn wants(&self) -> Wants {
        self.wants
    }

    fn spare_levels(&self) -> usize {
        let rows = self.namespaces.iter().flat_map(|it| &it.rows);
        rows.filter(|it| !it.fields.is_empty() || !it.spare.is_empty()).map(|it| 1 + it.spare.len()).max().unwrap_or(0)
    }
}
