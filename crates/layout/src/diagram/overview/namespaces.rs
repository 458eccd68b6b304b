//! Fits the tiles of the namespaces into the middle of the cluster level.

use porthole_base::phrase;
use porthole_model::part::PartId;

use crate::canvas::Canvas;
use crate::diagram::card::ObjectCard;
use crate::diagram::chips::{GAP, HEADING, PAD, column_width, group, per_row, words};
use crate::diagram::map::plan::Style;
use crate::diagram::overview::grid::{self, Grid};
use crate::diagram::overview::scale::Scale;
use crate::diagram::overview::shelf::draw_in_heading;
use crate::diagram::overview::tile::{Detail, MAX_LISTED, MAX_ROWS, Tile};
use crate::diagram::overview::{fold, middle};
use crate::geometry::{Point, Rect, Size};
use crate::scene::{Content, Part};

const MIN_TILE_WIDTH: f32 = 250.0;
const MIN_LIST_WIDTH: f32 = 200.0;
const MAX_TILES: usize = 120;
/// The rows of all tiles together. More would make the page slow.
const MAX_LINES: usize = 200;
/// An application shows this many workloads before another is drawn as a map.
const FIRST_ROWS: usize = 5;
const SUBHEADING: f32 = 21.0;

pub(super) struct Namespaces {
    tiles: Vec<Tile>,
    /// How many of the first tiles have applications.
    applications: usize,
    /// Whether another namespace is unfolded above them.
    are_others: bool,
}

/// The first tiles, each in the detail that fits.
struct Arrangement<'a> {
    of: &'a Namespaces,
    room: Size,
    details: Vec<Detail>,
}

impl Namespaces {
    pub(crate) fn new(tiles: Vec<Tile>, are_others: bool) -> Self {
        Self { applications: tiles.iter().filter(|tile| !tile.is_system).count(), tiles, are_others }
    }

    pub(crate) fn id(&self) -> PartId {
        if self.are_others { group("namespaces", "others") } else { middle() }
    }

    /// Whether one of them has a fault, or what the user searches for.
    pub(crate) fn matter(&self) -> bool {
        self.tiles.iter().any(|tile| tile.heading.matters())
    }

    pub(crate) fn is_empty(&self) -> bool {
        self.tiles.is_empty()
    }

    /// Whether there are more tiles than can show their workloads.
    pub(crate) fn is_crowded(&self) -> bool {
        self.tiles.len() > MAX_LISTED
    }

    /// The height at which every application is listed.
    pub(crate) fn wanted_height(&self, width: f32) -> f32 {
        self.arrange(Size { w: width, h: f32::INFINITY }).height()
    }

    fn arrange(&self, room: Size) -> Arrangement<'_> {
        let mut plan = Arrangement { of: self, room, details: Vec::new() };
        let applications = self.tiles.iter().take(self.applications.min(MAX_TILES));
        let workloads: usize = applications.clone().map(|tile| tile.rows().len()).sum();
        for tile in applications {
            let focused = tile.rows().iter().take(FIRST_ROWS).filter(|row| row.matters()).count();
            let rows = match focused {
                _ if is_dominant(tile, workloads) => FIRST_ROWS - 1,
                0 => 0,
                _ => focused + 1,
            };
            if !(plan.add(rows) || plan.add(0)) {
                return plan;
            }
        }
        plan.grow(FIRST_ROWS, false);
        plan.use_maps(Style::Small);
        plan.grow(MAX_ROWS, false);
        plan
    }

    /// A wide tile continues a long list in further columns. Below a map, height is scarce, so it does that with any list.
    fn lists_in(&self, tile: &Tile, width: f32) -> usize {
        let least_rows = if self.are_others { 1 } else { FIRST_ROWS };
        per_row(width, tile.row_width.clamp(MIN_LIST_WIDTH, MIN_TILE_WIDTH)).min(tile.rows().len().div_ceil(least_rows)).max(1)
    }

    fn title(&self) -> Part {
        let [name, remark] = match self.applications {
            0 if self.are_others => return Part::band(self.id(), words(phrase!("Other system pods", "其他系统 Pod"))),
            _ if self.are_others => return Part::band(self.id(), words(phrase!("Other namespaces", "其他命名空间"))),
            0 if self.is_empty() => [phrase!("Namespaces", "命名空间"), phrase!("not shown", "未展示")],
            0 => [phrase!("System pods", "系统 Pod"), phrase!("no applications are listed", "未列出任何应用")],
            n => [phrase!("Your applications", "你的应用"), phrase!("{n} ‹namespace|namespaces›", "{n} 个命名空间", n = n)],
        };
        Part::band_with(middle(), words(name), [words(remark)])
    }

    /// Whether the cluster is small enough to try its workloads as cards.
    pub(crate) fn has_cards(&self) -> bool {
        self.tiles.iter().all(|tile| tile.has_room && !tile.cards.is_empty())
    }

    /// The band with all workloads as cards, and the parts at which the arrows from above and below end.
    pub(crate) fn as_cards(&self, scale: Scale, width: f32) -> (Canvas, Vec<PartId>) {
        let mut canvas = Canvas::default();
        let plans = grid::plans(&self.tiles, scale, width);
        let grid = Grid::new(&self.tiles, &plans, scale, width);
        // Frames in one row need no band around them, because each can have its own arrows.
        if let Some(frames) = grid.only_row() {
            let band = canvas.add(None, Rect { x: 0.0, y: 0.0, w: width, h: grid.height() }, Part::new(middle(), Content::Band(None)));
            canvas.disable_focus_from(band);
            grid.draw(&mut canvas, band, Point::default());
            return (canvas, frames);
        }
        let plans = grid::plans(&self.tiles, scale, width - 2.0 * PAD);
        let grid = Grid::new(&self.tiles, &plans, scale, width - 2.0 * PAD);
        let band = canvas.add(None, Rect { x: 0.0, y: 0.0, w: width, h: HEADING + grid.height() + PAD }, self.title());
        grid.draw(&mut canvas, band, Point { x: PAD, y: HEADING });
        (canvas, vec![middle()])
    }

    /// All tiles that fit, and the height of their band.
    fn filled(&self, room: Size) -> (Arrangement<'_>, f32) {
        let mut plan = self.arrange(room);
        while plan.details.len() < self.tiles.len().min(MAX_TILES) && plan.add(0) {}
        plan.use_maps(Style::Plain);
        plan.grow(MAX_ROWS, true);
        let height = plan.height().max(if self.is_empty() { 0.0 } else { 2.0 * HEADING });
        (plan, height)
    }

    pub(crate) fn height_in(&self, room: Size) -> f32 {
        self.filled(room).1
    }

    /// The band with the workloads as rows. It reaches down at least as far as what the canvas already has.
    pub(crate) fn draw(&self, canvas: &mut Canvas, area: Rect) {
        let (plan, least) = self.filled(Size { w: area.w, h: area.h });
        let h = if self.is_empty() { least } else { least.max(canvas.bottom() - area.y) };
        let system = words(phrase!("Other system pods", "其他系统 Pod"));
        let band = canvas.add(None, Rect { h, ..area }, self.title());
        for (at, ((tile, detail), rect)) in self.tiles.iter().zip(&plan.details).zip(plan.places()).enumerate() {
            let rect = rect.shifted(Point { x: area.x, y: area.y });
            if at > 0 && at == self.applications {
                let line = Rect { y: rect.y - SUBHEADING, w: 160.0, h: SUBHEADING - 3.0, ..rect };
                canvas.add(Some(band), line, Part::section(group("area", "system"), system.clone()));
            }
            tile.draw(canvas, band, rect, detail, self.lists_in(tile, rect.w));
        }
        let rest = self.tiles.get(plan.details.len()..).unwrap_or_default();
        if !rest.is_empty() {
            let mut chip = ObjectCard::more(fold("namespaces"), rest.iter().map(|tile| &tile.heading), 0);
            if plan.details.len() >= self.applications && area.w > 2.0 * MIN_TILE_WIDTH {
                chip.name = words(phrase!("+{n} system ‹namespace|namespaces›", "另有 {n} 个系统命名空间", n = rest.len()));
            }
            draw_in_heading(canvas, band, &chip);
        }
    }
}

/// Whether it has most of these workloads.
fn is_dominant(tile: &Tile, workloads: usize) -> bool {
    tile.rows().len() > FIRST_ROWS && 5 * tile.rows().len() > 3 * workloads
}

impl Arrangement<'_> {
    /// Adds the next tile if it fits.
    fn add(&mut self, rows: usize) -> bool {
        self.details.push(Detail::Rows(rows));
        let fits = self.fits();
        if !fits {
            self.details.pop();
        }
        fits
    }

    /// Gives a tile another detail if that fits.
    fn change(&mut self, at: usize, detail: Detail) {
        let Some(before) = self.details.get_mut(at).map(|own| std::mem::replace(own, detail)) else { return };
        if !self.fits() {
            self.details.splice(at..=at, [before]);
        }
    }

    /// Lengthens the lists of the system's or the applications' tiles in turn. A list needs three rows, because its fold takes one.
    fn grow(&mut self, most: usize, of_system: bool) {
        for rows in 3..=most {
            for (at, tile) in self.of.tiles.iter().enumerate().take(self.details.len()).filter(|(_, tile)| tile.is_system == of_system) {
                let rows = rows.min(tile.rows().len());
                if matches!(self.details.get(at), Some(Detail::Rows(shown)) if *shown < rows) {
                    self.change(at, Detail::Rows(rows));
                }
            }
        }
    }

    fn use_maps(&mut self, style: Style) {
        for (at, tile) in self.of.tiles.iter().enumerate().take(self.details.len()) {
            if let Some(map) = tile.as_map(style, self.room.w - 2.0 * PAD) {
                self.change(at, map);
            }
        }
    }

    fn fits(&self) -> bool {
        let lines = self.details.iter().map(|detail| match detail {
            Detail::Rows(rows) => *rows,
            Detail::Map(plan) => plan.cards.len(),
        });
        lines.sum::<usize>() <= MAX_LINES && self.height() <= self.room.h
    }

    fn height(&self) -> f32 {
        self.places().into_iter().map(Rect::bottom).fold(HEADING, f32::max) + PAD
    }

    /// Each tile goes into the shortest column. A map takes the whole width, and so does a tile with most of its section's workloads.
    fn places(&self) -> Vec<Rect> {
        let inner = self.room.w - 2.0 * PAD;
        let (mut places, mut details, mut top) = (Vec::new(), self.details.iter(), HEADING);
        for section in self.of.tiles.chunk_by(|one, next| one.is_system == next.is_system) {
            let workloads: usize = section.iter().take(MAX_TILES).map(|tile| tile.rows().len()).sum();
            let others = section.iter().take(MAX_TILES).filter(|tile| !is_dominant(tile, workloads)).count();
            let mut ends = vec![top; per_row(inner, MIN_TILE_WIDTH).min(others).max(1)];
            let w = column_width(inner, ends.len(), GAP);
            for (tile, detail) in section.iter().zip(&mut details) {
                let sized = |x: f32, y: f32, w: f32| Rect { x, y, w, h: tile.height(detail, self.of.lists_in(tile, w)) };
                if matches!(detail, Detail::Map(_)) || is_dominant(tile, workloads) {
                    let rect = sized(PAD, ends.iter().copied().fold(top, f32::max), inner);
                    ends.fill(rect.bottom() + GAP);
                    places.push(rect);
                } else if let Some((column, end)) = ends.iter_mut().enumerate().min_by(|one, other| one.1.total_cmp(other.1)) {
                    let rect = sized(PAD + column as f32 * (w + GAP), *end, w);
                    *end = rect.bottom() + GAP;
                    places.push(rect);
                }
            }
            top = ends.into_iter().fold(top, f32::max) + SUBHEADING;
        }
        places
    }
}
