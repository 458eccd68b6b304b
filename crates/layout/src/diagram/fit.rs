//! Chooses how much detail each band gets, so that all of them fit into the room.

use std::collections::BTreeMap;

use crate::canvas::Canvas;
use crate::geometry::{Point, Size};

/// Space around the diagram, in which lines can run.
pub(super) const MARGIN: f32 = 12.0;
pub(super) const GAP: f32 = 10.0;
/// If there is room, the gaps between bands grow to this, so that the label of a line fits.
const MAX_GAP: f32 = 24.0;
/// A wider room gets larger text instead of longer chips.
const COMFORTABLE_WIDTH: f32 = 1200.0;
/// The narrowest layout that is enlarged to fill its room.
const MIN_ENLARGED_WIDTH: f32 = 860.0;
pub(super) const MAX_ZOOM: f32 = 1.3;
/// By how much a room is enlarged, in turn, to show a diagram smaller.
const REDUCTIONS: [f32; 6] = [1.0, 1.1, 1.2, 1.3, 1.45, 1.6];

/// A horizontal part of the diagram.
pub(super) trait Band {
    /// Draws the band at the origin. Level 0 is the most folded.
    fn draw(&self, level: usize, width: f32) -> Canvas;

    /// A band with many parts knows this without drawing them.
    fn height(&self, level: usize, width: f32) -> f32 {
        self.draw(level, width).bottom()
    }

    /// The levels that the band requests.
    fn wants(&self) -> Wants {
        Wants::default()
    }

    /// Whether the band is worse at this width than it could be, so that the diagram should not be enlarged.
    fn is_cramped(&self, _width: f32) -> bool {
        false
    }
}

/// The levels that a band asks for, the most urgent first.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct Wants {
    /// The level that the user has opened. It is drawn even if it does not fit.
    pub forced: usize,
    /// The level needed to show the focus, with the rank of the band's most important object.
    pub needed: Option<(usize, usize)>,
    /// The level at which the band becomes informative.
    pub useful: usize,
    /// The level at which the band is complete.
    pub max_level: usize,
}

fn least_zoom(room: Size) -> f32 {
    if room.h.is_finite() { (room.w / COMFORTABLE_WIDTH).clamp(1.0, MAX_ZOOM) } else { 1.0 }
}

/// What a room leaves for one band beside some `others`, each at its level.
pub(super) fn room_beside(room: Size, others: &[(&dyn Band, usize)]) -> Size {
    let zoom = least_zoom(room);
    let w = room.w / zoom - 2.0 * MARGIN;
    let taken: f32 = others.iter().map(|(band, level)| band.height(*level, w)).filter(|h| *h > 0.0).map(|h| h + GAP).sum();
    Size { w, h: room.h / zoom - 2.0 * MARGIN - taken }
}

/// A room of the same shape in which the band of the focus is not folded. Its diagram is shown reduced.
pub(super) fn room_for_focus(bands: &[&dyn Band], room: Size) -> Size {
    let needed = (0..).zip(bands).filter_map(|(at, band)| band.wants().needed.map(|(level, rank)| (rank, at, level)));
    let Some((_, first, level)) = needed.min() else { return room };
    let needs: Vec<(&dyn Band, usize)> = (0..).zip(bands).map(|(at, band)| (*band, if at == first { level.min(1) } else { 0 })).collect();
    let mut rooms = REDUCTIONS.into_iter().map(|factor| Size { w: (room.w * factor).floor(), h: (room.h * factor).floor() });
    rooms.find(|larger| room_beside(*larger, &needs).h + GAP >= 0.0).unwrap_or(room)
}

/// The bands from top to bottom, with their levels.
pub(super) struct Stack<'a> {
    bands: &'a [&'a dyn Band],
    room: Size,
    levels: Vec<usize>,
    /// The bands that were dropped to make room for the cause.
    left_out: Vec<usize>,
    /// By band and level.
    heights: BTreeMap<(usize, usize), f32>,
}

impl<'a> Stack<'a> {
    /// Fits the bands. A diagram with room to spare is laid out for a smaller room, so that it is shown enlarged.
    pub(crate) fn new(bands: &'a [&'a dyn Band], room: Size) -> Self {
        let zoom = least_zoom(room);
        let fitted = |zoom: f32| Self::fitted(bands, Size { w: room.w / zoom, h: room.h / zoom });
        let larger = [MAX_ZOOM, 1.15].into_iter().filter(|it| *it > zoom && room.h.is_finite() && room.w / it >= MIN_ENLARGED_WIDTH);
        let larger = larger.filter(|it| bands.iter().all(|band| !band.is_cramped(room.w / it - 2.0 * MARGIN)));
        larger.map(fitted).find(Self::is_complete).unwrap_or_else(|| fitted(zoom))
    }

    fn fitted(bands: &'a [&'a dyn Band], room: Size) -> Self {
        let wants: Vec<Wants> = bands.iter().map(|it| it.wants()).collect();
        let mut stack =
            Self { bands, room, levels: wants.iter().map(|it| it.forced).collect(), left_out: Vec::new(), heights: BTreeMap::new() };
        let mut needed: Vec<_> = wants.iter().enumerate().filter_map(|(at, it)| it.needed.map(|(level, rank)| (rank, at, level))).collect();
        needed.sort_unstable();
        // In a small room, even the folded bands can leave no space for the cause. Bands outside the focus are then dropped, from the
        // bottom up.
        if let Some((_, first, level)) = needed.first().filter(|_| wants.iter().all(|it| it.forced == 0)) {
            let mut untouched = wants.iter().enumerate().rev().filter(|(_, it)| it.needed.is_none()).map(|(at, _)| at);
            while *level > 0 && !stack.raise_once(*first, 1) {
                let Some(at) = untouched.next() else {
                    stack.left_out.clear();
                    break;
                };
                stack.left_out.push(at);
            }
        }
        // Every band that the focus touches shows something before any of them shows all.
        for (_, at, level) in &needed {
            stack.raise(*at, (*level).min(1));
        }
        for (_, at, level) in needed {
            stack.raise(at, level);
        }
        stack.raise_in_turn(&wants.iter().map(|it| it.useful).collect::<Vec<_>>());
        stack.raise_in_turn(&wants.iter().map(|it| it.max_level).collect::<Vec<_>>());

        stack
    }

    fn is_complete(&self) -> bool {
        self.left_out.is_empty() && self.bands.iter().zip(&self.levels).all(|(band, level)| *level >= band.wants().max_level)
    }

    fn raise(&mut self, band: usize, limit: usize) {
        while self.raise_once(band, limit) {}
    }

    fn raise_in_turn(&mut self, limits: &[usize]) {
        while limits.iter().enumerate().filter(|(band, limit)| self.raise_once(*band, **limit)).count() > 0 {}
    }

    /// Raises a band by one level if that fits.
    fn raise_once(&mut self, band: usize, limit: usize) -> bool {
        let mut levels = self.levels.clone();
        match levels.get_mut(band) {
            Some(level) if *level < limit => *level += 1,
            _ => return false,
        }
        let fits = self.room.h.is_infinite() || self.height(&levels) <= self.room.h;
        if fits {
            self.levels = levels;
        }
        fits
    }

    fn height(&mut self, levels: &[usize]) -> f32 {
        let width = self.room.w - 2.0 * MARGIN;
        let mut total = 2.0 * MARGIN - GAP;
        for (at, (band, level)) in self.bands.iter().zip(levels).enumerate().filter(|(at, _)| !self.left_out.contains(at)) {
            let height = *self.heights.entry((at, *level)).or_insert_with(|| band.height(*level, width));
            total += if height > 0.0 { height + GAP } else { 0.0 };
        }
        total
    }

    /// The bands from the top of the room, and the size of the diagram.
    pub(crate) fn draw(mut self) -> (Canvas, Size) {
        let used = self.height(&self.levels.clone());
        let height = if self.room.h.is_finite() { self.room.h.max(used) } else { used };
        let width = self.room.w - 2.0 * MARGIN;
        let mut shown = Vec::new();
        for (at, (band, level)) in self.bands.iter().zip(&self.levels).enumerate().filter(|(at, _)| !self.left_out.contains(at)) {
            shown.extend(self.heights.get(&(at, *level)).filter(|own| **own > 0.0).map(|own| (band, *level, *own)));
        }
        let gaps = shown.len().saturating_sub(1) as f32;
        let extra = ((height - used) / gaps.max(1.0)).min(MAX_GAP - GAP).floor();
        let (mut canvas, mut y) = (Canvas::default(), MARGIN);
        for (band, level, own) in shown {
            canvas.absorb(band.draw(level, width), Point { x: MARGIN, y });
            y += own + GAP + extra;
        }
        (canvas, Size { w: self.room.w, h: height })
    }
}
