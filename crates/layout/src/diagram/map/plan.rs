//! The geometry of one namespace's map: equal cards in shared columns, and the frame around those that belong to it.

use porthole_base::i18n::Text;

use crate::diagram::chips::{GAP, PAD, column_width, per_row};
use crate::diagram::map::inventory::Item;
use crate::diagram::map::selection::Selection;
use crate::diagram::map::tiers::{Tiers, tier};
use crate::geometry::{Point, Rect, Size};
use crate::layered::{self, Drawing, Edge, Node, Spacing};
use crate::measure::caption_ems;
use crate::scene::Head;

/// The numbers of cards that are tried when a namespace does not fit as a whole.
const COUNTS: [usize; 7] = [2, 6, 10, 15, 21, 28, 40];
/// A downward map leaves this much beside its widest card for the arrows that pass.
const TRACKS: f32 = 36.0;
/// The widths to which cards are narrowed, so that their layers fit side by side.
const NARROWED: [f32; 9] = [260.0, 236.0, 216.0, 200.0, Head::MIN_TALL_WIDTH, 172.0, 160.0, 150.0, 136.0];
/// A roomy card is at least this wide if there is room.
const COMFORTABLE_WIDTH: f32 = 216.0;
/// In a grid that is short of room, names are cut to this width.
const CUT_WIDTH: f32 = 172.0;
/// Two cards of this width fit side by side on a phone.
const MIN_DOWNWARD_WIDTH: f32 = 146.0;
/// The height of a frame without cards.
const EMPTY_FRAME: f32 = 60.0;

/// How the cards are arranged.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(in crate::diagram) enum Style {
    /// From left to right if narrowing the cards makes that possible, and else downwards.
    Cut,
    Downwards,
    /// From left to right if that fits, and else downwards.
    Plain,
    /// Large cards with wide gaps, narrowed if necessary.
    Roomy,
    /// Nothing but the names.
    Small,
}

impl Style {
    fn head(self) -> Head {
        match self {
            Self::Small => Head::Line,
            Self::Roomy => Head::Tall,
            _ => Head::Low,
        }
    }

    /// The gap between two cards, the frame's padding, and the room for its heading and the numbers of steps.
    fn distances(self) -> (f32, f32, f32) {
        match self {
            Self::Small => (GAP, PAD, 36.0),
            Self::Roomy => (20.0, 20.0, 46.0),
            _ => (10.0, PAD, 38.0),
        }
    }
}

/// The first cards of a selection, placed. The highest card is at 0, so the frame begins above that.
#[derive(Clone)]
pub(in crate::diagram) struct Plan {
    /// The width of the room, and the height of the cards and lines.
    pub size: Size,
    /// For each of the first cards.
    pub cards: Vec<(Rect, Head)>,
    /// The index of each arrow between them, with its route.
    pub lines: Vec<(usize, Vec<Point>)>,
    pub frame: Rect,
    /// The titles of its layers, if it has no arrows.
    pub titles: Vec<(Text, Rect)>,
    /// Whether the cards had to be narrowed, or to run downwards.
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
        kept.retain(|it| it.height() < plan.height());
        kept.push(plan);
    }
    kept
}

impl Plan {
    pub(crate) fn new(selection: &Selection, count: usize, style: Style, width: f32) -> Self {
        let items: Vec<&Item> = selection.items.iter().take(count).map(|item| &**item).collect();
        let (mut edges, mut arrows) = (Vec::new(), Vec::new());
        for (at, arrow) in selection.arrows.iter().enumerate().filter(|(_, arrow)| arrow.from.max(arrow.to) < items.len()) {
            let label = arrow.label.as_ref().map_or(0.0, |label| caption_ems(label) * 14.0 + 18.0);
            edges.push(Edge { from: arrow.from, to: arrow.to, class: arrow.health as u8, label });
            arrows.push(at);
        }
        let graph = Graph { items, edges, style, width };
        if graph.edges.is_empty() && !graph.items.is_empty() && graph.items.iter().all(|item| !item.is_outside) {
            return graph.in_tiers();
        }
        let (card_width, across) = graph.rightwards().unzip();
        let is_downwards = across.is_none();
        let is_cramped = card_width.is_none_or(|w| w < graph.natural_width().min(COMFORTABLE_WIDTH));
        let (drawing, heads) = across.unwrap_or_else(|| graph.downwards());

        let (_, pad, above) = style.distances();
        let own = graph.items.iter().zip(&drawing.cards).filter(|(item, _)| !item.is_outside).map(|(_, card)| *card).reduce(Rect::union);
        let has_before = !is_downwards && own.is_some_and(|own| own.x > 0.0);
        let has_after = !is_downwards && own.is_some_and(|own| drawing.cards.iter().any(|card| card.x >= own.right()));
        let (left, right) = (if has_before { 0.0 } else { pad }, if has_after { width } else { width - pad });
        let by = Point { x: ((left + right - drawing.size.w) / 2.0).floor(), y: 0.0 };
        let frame = match own.map(|own| own.shifted(by)) {
            None => Rect { x: 0.0, y: -EMPTY_FRAME - 2.0 * PAD, w: width, h: EMPTY_FRAME },
            Some(own) if is_downwards => Rect { x: 0.0, y: own.y - above, w: width, h: above + own.h + pad },
            Some(own) => {
                let (x, end) = (if has_before { own.x - pad } else { 0.0 }, if has_after { own.right() + pad } else { width });
                Rect { x, y: -above, w: end - x, h: above + drawing.size.h + pad }
            }
        };
        let moved = |line: Vec<Point>| line.into_iter().map(|point| point.shifted(by)).collect();
        Self {
            size: Size { w: width, h: drawing.size.h },
            cards: drawing.cards.into_iter().map(|card| card.shifted(by)).zip(heads).collect(),
            lines: arrows.into_iter().zip(drawing.lines.into_iter().map(moved)).collect(),
            frame,
            titles: Vec::new(),
            is_cramped,
        }
    }

    /// The upper edge of the frame and the cards.
    pub(crate) fn top(&self) -> f32 {
        self.frame.y.min(0.0)
    }

    /// The height of the frame and the cards.
    pub(crate) fn height(&self) -> f32 {
        self.frame.bottom().max(self.size.h) - self.top()
    }
}

/// What a plan is made from.
struct Graph<'a> {
    items: Vec<&'a Item>,
    edges: Vec<Edge>,
    style: Style,
    width: f32,
}

impl Graph<'_> {
    /// The width at which no card is cut. Among arrows, a card with a callout has a width of its own.
    fn natural_width(&self) -> f32 {
        let head = self.style.head();
        let width = |item: &&Item| if self.edges.is_empty() { item.width(head).max(item.least_width()) } else { item.width(head) };
        self.items.iter().map(width).fold(0.0, f32::max)
    }

    /// A name with a dash can wrap, and any other needs its whole width.
    fn wrapping_width(&self) -> f32 {
        let unbroken = self.items.iter().filter(|item| item.name().is_some_and(|name| !name.contains(['-', '.'])));
        unbroken.map(|item| item.width(self.style.head())).fold(COMFORTABLE_WIDTH, f32::max)
    }

    fn in_tiers(&self) -> Plan {
        let (gap, pad, above) = self.style.distances();
        let natural = self.natural_width();
        let least = match self.style {
            Style::Cut => natural.min(CUT_WIDTH),
            Style::Roomy => natural.clamp(Head::MIN_TALL_WIDTH, self.wrapping_width()),
            _ => natural,
        };
        let tiers = Tiers::new(&self.items, self.width - 2.0 * pad, least, gap);
        let (nodes, heads) = self.nodes(tiers.card_width, tiers.card_width);
        let (drawing, titles) = tiers.draw(&nodes.iter().map(|node| node.size.h).collect::<Vec<_>>());
        let by = Point { x: pad, y: 0.0 };
        let above = if titles.is_empty() { above } else { above - GAP };
        Plan {
            size: Size { w: self.width, h: drawing.size.h },
            cards: drawing.cards.into_iter().map(|card| card.shifted(by)).zip(heads).collect(),
            lines: Vec::new(),
            frame: Rect { x: 0.0, y: -above, w: self.width, h: above + drawing.size.h + pad },
            titles: titles.into_iter().map(|(title, line)| (title, line.shifted(by))).collect(),
            is_cramped: tiers.is_stacked || tiers.card_width < natural.min(COMFORTABLE_WIDTH),
        }
    }

    /// The nodes for cards of this width, with their heads.
    fn nodes(&self, width: f32, max_width: f32) -> (Vec<Node>, Vec<Head>) {
        let wanted = self.style.head();
        let own_width = |item: &Item| if wanted == Head::Line { width } else { width.max(item.least_width()).min(max_width) };
        let mut heads: Vec<Head> = self.items.iter().map(|item| item.head(wanted, width.min(max_width))).collect();
        if let Some(highest) =
            heads.iter().copied().max().filter(|_| self.style == Style::Roomy || self.style != Style::Small && self.edges.is_empty())
        {
            heads.fill(highest);
        }
        let node = |(item, head): (&&Item, &Head)| {
            let w = own_width(item);
            Node { size: Size { w, h: item.height(*head, w) }, tier: tier(item), is_outside: item.is_outside }
        };
        (self.items.iter().zip(&heads).map(node).collect(), heads)
    }

    /// The drawing with the widest cards that fit, and that width.
    fn rightwards(&self) -> Option<(f32, (Drawing, Vec<Head>))> {
        let (gap, pad, _) = self.style.distances();
        let inner = self.width - 2.0 * pad;
        let first = match self.style {
            Style::Downwards => return None,
            Style::Roomy => self.natural_width().max(COMFORTABLE_WIDTH),
            _ => self.natural_width(),
        };
        let may_narrow = matches!(self.style, Style::Cut | Style::Roomy);
        for w in std::iter::once(first).chain(NARROWED.into_iter().filter(|w| may_narrow && *w < first)) {
            let between = match self.style {
                Style::Small => (26.0, 40.0),
                Style::Roomy if w > Head::MIN_TALL_WIDTH => (56.0, 130.0),
                _ => (36.0, 100.0),
            };
            let spacing = Spacing { width: inner, within: gap, between, apart: gap, frame: (pad, pad) };
            let (nodes, heads) = self.nodes(w, inner);
            if let Some(drawing) = layered::rightwards(&nodes, &self.edges, spacing) {
                return Some((w, (drawing, heads)));
            }
        }
        None
    }

    fn downwards(&self) -> (Drawing, Vec<Head>) {
        let (gap, pad, heading) = self.style.distances();
        let (inner, within) = (self.width - 2.0 * pad, gap.min(14.0));
        let max_width = if self.edges.is_empty() { inner } else { inner - TRACKS };
        let w = match self.style {
            Style::Cut => self.natural_width().min(column_width(max_width, per_row(max_width, MIN_DOWNWARD_WIDTH), within)),
            Style::Roomy => self.natural_width().max(Head::MIN_TALL_WIDTH),
            _ => self.natural_width(),
        };
        let (nodes, heads) = self.nodes(w, max_width);
        let between = (24.0 + gap, 0.0);
        let frame = (heading - GAP, pad);
        let spacing = Spacing { width: inner, within, between, apart: gap + GAP, frame };
        (layered::downwards(&nodes, &self.edges, spacing), heads)
    }
}
