//! The application map. One namespace can be drawn in full: the one that the user chose, the one of the open incident, or the only one.
//! The others are small maps, or chips where those do not fit.
//!
//! `inventory` makes the cards, `arrows` joins them, and `incident` colours them. `selection` orders the cards of a namespace by
//! importance, `plan` places the first of them, and `panel` draws the result.

pub(super) mod arrows;
mod callout;
pub(super) mod cards;
mod incident;
mod index;
pub(super) mod inventory;
pub(super) mod panel;
mod permitted;
pub(super) mod plan;
pub(super) mod selection;
mod shared;
mod sizes;
pub(super) mod symbol;

use std::cell::RefCell;
use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;

pub(super) use self::cards::short_kind;
pub(super) use self::inventory::Inventory;
use crate::base::order::SharedSort;
use crate::layout::canvas::Canvas;
use crate::layout::card::Card;
use crate::layout::diagram::application::add_reason;
use crate::layout::diagram::chips::{GAP, LOW, NARROW, PAD, column_width, folded, grid, group, limited, per_row};
use crate::layout::diagram::fit::{Band, Wants};
use crate::layout::diagram::focus::Focus;
use crate::layout::diagram::map::inventory::{Item, Layer};
use crate::layout::diagram::map::plan::{Plan, Style, plans};
use crate::layout::diagram::map::selection::Selection;
use crate::layout::diagram::wires::Wire;
use crate::layout::geometry::{Rect, Size};
use crate::layout::health::Ranked;
use crate::layout::scene::{Drawn, Health, Symbol};
use crate::model::object_ref::ObjectRef;
use crate::phrase;

/// The levels that choose among the plans of the main namespace. Each further level adds a row of small maps.
const MAIN_LEVELS: usize = 12;
const MAX_ROWS: usize = 4;
/// Maximum number of cards in one namespace: if it has to fit, if the user has opened it, and in a small map.
const MAX_FITTED: usize = 60;
const MAX_OPENED: usize = 200;
pub(super) const MAX_SMALL: usize = 16;
/// Maximum number of cards and of namespaces in a diagram without a height limit.
const MAX_UNLIMITED: usize = 400;
const MAX_PANELS: usize = 24;
/// A small map takes more columns if it would be higher than this.
const SMALL_HEIGHT: f32 = 140.0;
/// Maximum number of arrows between two panels.
const MAX_BETWEEN: usize = 48;

/// The band of applications.
pub(super) struct Map {
    /// The chip of each namespace, the main one first.
    chips: Vec<Card>,
    main: Option<Selection>,
    /// The first of the other namespaces, in the order of their chips.
    others: Vec<Selection>,
    /// The arrows between panels.
    between: Vec<Wire>,
    /// Whether the user chose the main namespace.
    is_chosen: bool,
    is_unlimited: bool,
    shows_all_chips: bool,
    wants: Wants,
    /// The plans for the last few widths.
    plans: RefCell<Vec<(f32, Rc<Plans>)>>,
}

/// The plans for one width.
struct Plans {
    main: Vec<Plan>,
    /// For each other namespace, its plan and the number of columns that it takes.
    others: Vec<(Plan, usize)>,
    columns: usize,
}

impl Map {
    pub fn new(report: &Ranked<'_>, inventory: &Inventory, focus: &Focus<'_>, is_unlimited: bool) -> Self {
        let mut all = inventory.focused(report, focus, None);
        add_reason(report, &mut all, focus);
        let chosen = focus.request.namespace.as_deref();
        let mut spaces = namespaces(&all, chosen);
        let is_opened = |name: &str| ["namespace", "workloads", "victims"].iter().any(|by| focus.is_opened(&group(by, name)));
        let items = |members: &'_ [usize]| members.iter().filter_map(|at| all.items.get(*at)).map(|it| &**it).collect::<Vec<&Item>>();
        let rank_of = |members: &[usize]| items(members).iter().filter_map(|it| it.rank).min();
        spaces.sort_by_cached_key(|(name, members)| {
            let items = items(members);
            let worst = items.iter().map(|it| it.card.health).max().unwrap_or_default().max(Health::Unknown);
            let has_entry = items.iter().any(|it| it.symbol == Symbol::Entry);
            // Without the cause, the namespace with most victims comes first.
            let focused = (rank_of(members) != Some(0), Reverse(items.iter().filter(|it| it.rank.is_some()).count()));
            (!is_opened(name), focused, Reverse(worst), name.starts_with("kube-"), !has_entry, Reverse(members.len()))
        });
        let rank = spaces.first().and_then(|(_, members)| rank_of(members));
        let is_forced = spaces.first().is_some_and(|(name, _)| is_opened(name));
        let has_main = is_forced || rank.is_some() || spaces.len() == 1;
        let main = spaces.first().filter(|_| has_main).map(|(name, members)| (*name, with_guests(&all, members, chosen.is_none())));
        let taken: BTreeSet<usize> = main.iter().flat_map(|(_, members)| members).copied().collect();
        // A namespace whose cards are all in the main panel gets no panel of its own.
        if let Some(rest) = spaces.get_mut(1..) {
            rest.order_by_key(|(_, members)| members.iter().all(|at| taken.contains(at)));
        }
        // In a file, its chip would open nothing.
        if is_unlimited {
            spaces.retain(|(name, members)| {
                main.as_ref().is_some_and(|(own, _)| own == name) || members.iter().any(|at| !taken.contains(at))
            });
        }
        let chips = spaces.iter().map(|(name, members)| panel::chip(name, items(members).into_iter())).collect();
        let other = |(name, members): &(&str, Vec<usize>)| {
            let is_shown = |it: &Item| is_unlimited || it.card.presence != Drawn::NotShown;
            let own: Vec<usize> =
                members.iter().copied().filter(|at| !taken.contains(at) && all.items.get(*at).is_some_and(|it| is_shown(it))).collect();
            (!own.is_empty()).then(|| Selection::new(&all, name, &own, focus))
        };
        let mut left = MAX_UNLIMITED;
        let has_room = |it: &Selection| {
            left = left.saturating_sub(it.items.len().min(if is_unlimited { MAX_OPENED } else { MAX_SMALL }));
            left > 0
        };
        let others: Vec<Selection> =
            spaces.iter().skip(usize::from(has_main)).take(MAX_PANELS).map_while(other).take_while(has_room).collect();
        let main = main.map(|(name, members)| Selection::new(&all, name, &members, focus));

        let first = if has_main { MAIN_LEVELS } else { 0 };
        let max_level = first + if is_unlimited { others.len() } else { others.len().min(MAX_ROWS) };
        let needed = match rank {
            _ if chosen.is_some() => Some((first, 0)),
            // If the cause is elsewhere, its victims need not be shown with their whole namespace.
            Some(rank) => Some((if rank == 0 || focus.incident.is_none() { first } else { 2 }, rank)),
            None => (focus.is_empty() && !spaces.is_empty()).then_some((first.max(1), usize::MAX - 1)),
        };
        let wants =
            Wants { forced: if is_forced { first } else { 0 }, needed, useful: if focus.is_empty() { max_level } else { 0 }, max_level };
        let shows_all_chips = focus.is_opened(&group("namespace", "+"));
        let between = between(&all, &taken);
        Self { chips, main, others, between, is_chosen: chosen.is_some(), is_unlimited, shows_all_chips, wants, plans: RefCell::default() }
    }

    pub fn is_empty(&self) -> bool {
        self.chips.is_empty()
    }

    /// Whether the open incident has a webhook, which the API server calls.
    pub fn has_webhook(&self) -> bool {
        self.main
            .iter()
            .flat_map(|main| &main.items)
            .any(|item| item.symbol == Symbol::Guard && item.card.objects.iter().any(|id| id.namespace.is_none()))
    }

    /// Whether a pod is on a card of the open incident, so that no other band needs to draw it.
    pub fn has_victim(&self, pod: &ObjectRef) -> bool {
        let mut items = self.main.iter().flat_map(|it| it.items.iter().take(it.essential));
        items.any(|it| it.rank.is_some() && it.layer == Layer::Application && it.card.objects.contains(pod))
    }

    /// The calls from one namespace to another. Those within a panel are drawn with it.
    pub fn wires(&self) -> Vec<Wire> {
        self.between.clone()
    }

    fn plans(&self, width: f32) -> Rc<Plans> {
        let mut known = self.plans.borrow_mut();
        if let Some((_, plans)) = known.iter().find(|(of, _)| *of == width) {
            return plans.clone();
        }
        let inner = width - 2.0 * PAD;
        let whole = |it: &Selection| Plan::new(it, it.items.len().min(MAX_OPENED), Style::Roomy, inner);
        let main = self
            .main
            .as_ref()
            .map(|it| if self.is_unlimited || self.wants.forced > 0 { vec![whole(it)] } else { plans(it, MAX_FITTED, inner) });
        let mut main = main.unwrap_or_default();
        while main.len() > MAIN_LEVELS {
            main.remove(2);
        }
        let columns = if self.is_unlimited { 1 } else { per_row(width, 290.0).min(self.others.len().max(1)) };
        let other = |it: &Selection| {
            if self.is_unlimited {
                return (whole(it), 1);
            }
            let small = |span: usize| {
                (Plan::new(it, it.items.len().min(MAX_SMALL), Style::Small, span_width(width, columns, span) - 2.0 * PAD), span)
            };
            (1..columns).map(small).find(|(plan, _)| !plan.is_cramped && plan.size.h <= SMALL_HEIGHT).unwrap_or_else(|| small(columns))
        };
        let plans = Rc::new(Plans { main, others: self.others.iter().map(other).collect(), columns });
        known.truncate(3);
        known.insert(0, (width, plans.clone()));
        plans
    }

    /// Draws `rows` rows of the other namespaces from `y` on. With a row to spare, they get cards of full size. Returns the lower edge with a
    /// gap, and how many were drawn.
    fn draw_others(&self, canvas: &mut Canvas, rows: usize, mut y: f32, width: f32) -> (f32, usize) {
        let plans = self.plans(width);
        let chips = self.chips.iter().skip(usize::from(self.main.is_some()));
        let is_full = rows > self.others.len().min(MAX_ROWS) && !self.is_unlimited;
        let full = |it: &Selection| (Plan::new(it, it.items.len().min(MAX_FITTED), Style::Plain, width - 2.0 * PAD), plans.columns);
        let full: Vec<(Plan, usize)> = self.others.iter().filter(|_| is_full).map(full).collect();
        let mut rest = self.others.iter().zip(chips).zip(if is_full { &full } else { &plans.others }).peekable();
        let mut count = 0;
        for _ in 0..rows {
            let (mut used, mut row) = (0, Vec::new());
            while let Some(next) = rest.next_if(|(_, (_, span))| used + span <= plans.columns) {
                used += next.1.1;
                row.push(next);
            }
            let h = row.iter().map(|(_, (plan, _))| panel::height(plan)).fold(0.0, f32::max);
            let mut x = 0.0;
            for ((selection, chip), (plan, span)) in row {
                let w = span_width(width, used, *span);
                panel::draw(canvas, selection, plan, chip, Rect { x, y, w, h }, true);
                (x, count) = (x + w + GAP, count + 1);
            }
            y += if h > 0.0 { h + GAP } else { 0.0 };
        }
        (y, count)
    }
}

fn span_width(width: f32, columns: usize, span: usize) -> f32 {
    if span >= columns { width } else { (column_width(width, columns, GAP) + GAP) * span as f32 - GAP }
}

/// The cards of each namespace that has applications, or all cards of the `chosen` one.
fn namespaces<'a>(all: &'a Inventory, chosen: Option<&str>) -> Vec<(&'a str, Vec<usize>)> {
    let mut spaces: BTreeMap<&str, Vec<usize>> = BTreeMap::new();
    let is_shown = |it: &Item| chosen.map_or(it.layer == Layer::Application, |name| it.namespace == name);
    for (at, item) in all.items.iter().enumerate().filter(|(_, it)| is_shown(it)) {
        spaces.entry(&item.namespace).or_default().push(at);
    }
    spaces.into_iter().collect()
}

/// The `members` of a namespace with their neighbours in other namespaces, and `with_focus` also with the rest of the focus.
fn with_guests(all: &Inventory, members: &[usize], with_focus: bool) -> Vec<usize> {
    let own: BTreeSet<usize> = members.iter().copied().collect();
    let mut shown = own.clone();
    let is_focused = |it: &Item| with_focus && it.rank.is_some() && it.layer == Layer::Application;
    shown.extend((0..).zip(&all.items).filter(|(_, it)| is_focused(it)).map(|(at, _)| at));
    shown.extend(all.arrows.iter().filter(|it| own.contains(&it.from) || own.contains(&it.to)).flat_map(|it| [it.from, it.to]));
    // A called workload brings what it needs from its own namespace.
    let namespace = |at: usize| all.items.get(at).map(|item| &item.namespace);
    let called: BTreeSet<usize> = all.arrows.iter().filter(|arrow| own.contains(&arrow.from)).map(|arrow| arrow.to).collect();
    let onward =
        all.arrows.iter().filter(|arrow| arrow.is_call && called.contains(&arrow.from) && namespace(arrow.from) == namespace(arrow.to));
    shown.extend(onward.map(|arrow| arrow.to));
    shown.into_iter().collect()
}

/// The arrows between two panels. The cards in `taken` are in the main panel, whatever their namespace.
fn between(all: &Inventory, taken: &BTreeSet<usize>) -> Vec<Wire> {
    let wire = |arrow: &arrows::Arrow| {
        let (from, to) = all.items.get(arrow.from).zip(all.items.get(arrow.to))?;
        let panels = [(arrow.from, from), (arrow.to, to)].map(|(at, item)| (!taken.contains(&at)).then_some(&item.namespace));
        let is_between = panels[0] != panels[1] && from.layer == Layer::Application && to.layer == Layer::Application;
        is_between.then(|| Wire { purpose: Some(arrow.purpose.clone()), ..Wire::new(&from.card.id, &to.card.id, arrow.health) })
    };
    all.arrows.iter().filter_map(wire).take(MAX_BETWEEN).collect()
}

impl Band for Map {
    fn draw(&self, level: usize, width: f32) -> Canvas {
        let mut canvas = Canvas::default();
        let (mut y, mut drawn) = (0.0, 0);
        if let Some((main, chip)) = self.main.as_ref().zip(self.chips.first()).filter(|_| level > 0) {
            let plans = self.plans(width);
            if let Some(plan) = plans.main.get(level - 1).or(plans.main.last()) {
                let opens = !self.is_chosen && !main.namespace.is_empty();
                panel::draw(&mut canvas, main, plan, chip, Rect { x: 0.0, y, w: width, h: panel::height(plan) }, opens);
                (y, drawn) = (panel::height(plan) + GAP, 1);
            }
        }
        let rows = level.saturating_sub(if self.main.is_some() { MAIN_LEVELS } else { 0 });
        if rows > 0 {
            let (bottom, count) = self.draw_others(&mut canvas, rows, y, width);
            (y, drawn) = (bottom, drawn + count);
        }
        let columns = if width < NARROW { 2 } else { per_row(width, 230.0) };
        let more = |rest: &[Card]| {
            folded(group("namespace", "+"), phrase!("{n} more ‹namespace|namespaces›", "另有 {n} 个命名空间", n = rest.len()), rest)
        };
        let limit = if self.shows_all_chips || self.is_unlimited { MAX_OPENED } else { columns };
        let (mut cards, more) = limited(self.chips.get(drawn..).unwrap_or_default(), limit, more);
        cards.extend(&more);
        grid(&mut canvas, None, &cards, Rect { x: 0.0, y, w: width, h: LOW }, columns.min(cards.len().max(2)));
        canvas
    }

    fn fill(&self, _: usize, size: Size) -> Option<Canvas> {
        let (main, chip) = self.main.as_ref().zip(self.chips.first()).filter(|_| self.is_chosen)?;
        let (mut canvas, plans) = (Canvas::default(), self.plans(size.w));
        let plan = plans.main.last()?;
        panel::draw(&mut canvas, main, plan, chip, Rect { x: 0.0, y: 0.0, w: size.w, h: size.h.max(panel::height(plan)) }, false);
        Some(canvas)
    }

    fn wants(&self) -> Wants {
        self.wants
    }

    fn spare_levels(&self) -> usize {
        usize::from(self.main.is_none() && (1..=MAX_ROWS).contains(&self.others.len()))
    }

    fn is_cramped(&self, width: f32) -> bool {
        let plans = self.plans(width);
        plans.main.last().into_iter().chain(plans.others.iter().map(|(plan, _)| plan)).any(|it| it.is_cramped)
    }
}
