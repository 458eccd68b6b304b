//! Rasterises a large scene into a bitmap.
//!
//! For 150,000 squares, this is about ten times as fast as one canvas call per square.

use porthole_layout::geometry::{Point, Rect};
use porthole_layout::scene::{Cells, Content, Drawn, Health, Part, Scene};

use crate::ui::diagram::camera::Camera;

/// RGBA.
pub(crate) type Color = [u8; 4];

/// The colours of the theme.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Palette {
    /// The background.
    pub ground: Color,
    /// Fill and border of an area.
    pub area: (Color, Color),
    /// Fill and border of a card.
    pub card: (Color, Color),
    pub ok: Color,
    pub unknown: Color,
    /// The colour of warnings.
    pub look: Color,
    pub broken: Color,
}

impl Palette {
    pub(crate) fn color_of(&self, health: Health) -> Color {
        match health {
            Health::Ok => self.ok,
            Health::Unknown => self.unknown,
            Health::Look => self.look,
            Health::Broken => self.broken,
        }
    }
}

#[derive(Clone, Debug, Default)]
pub(crate) struct Bitmap {
    pub w: usize,
    pub h: usize,
    /// Row by row, from the top.
    pub pixels: Vec<Color>,
}

impl Bitmap {
    /// Resizes the bitmap and fills it with one colour, reusing the allocation.
    pub(crate) fn reset(&mut self, w: usize, h: usize, color: Color) {
        (self.w, self.h) = (w, h);
        self.pixels.resize(w * h, color);
        self.fill(Px { x0: 0, y0: 0, x1: i32::MAX, y1: i32::MAX }, color);
    }

    /// Fills pixels `x0..x1` of a row, clipped to the bitmap.
    fn run(&mut self, y: i32, x0: i32, x1: i32, color: Color) {
        let (Ok(y), Ok(x1)) = (usize::try_from(y), usize::try_from(x1)) else { return };
        let x0 = usize::try_from(x0).unwrap_or(0);
        if y < self.h
            && let Some(row) = self.pixels.get_mut(y * self.w + x0.min(self.w)..y * self.w + x1.min(self.w).max(x0.min(self.w)))
        {
            row.fill(color);
        }
    }

    fn fill(&mut self, at: Px, color: Color) {
        let within = |value: i32, limit: usize| usize::try_from(value).unwrap_or(0).min(limit);
        let (x0, x1, y0, y1) = (within(at.x0, self.w), within(at.x1, self.w), within(at.y0, self.h), within(at.y1, self.h));
        if x0 >= x1 {
            return;
        }
        let (first, width) = (y0 * self.w + x0, x1 - x0);
        for y in y0..y1 {
            let start = y * self.w + x0;
            if y > y0 && width >= MIN_COPIED {
                self.pixels.copy_within(first..first + width, start);
            } else if let Some(row) = self.pixels.get_mut(start..start + width) {
                row.fill(color);
            }
        }
    }
}

/// From this width on, copying the first row of a box is faster than filling the others.
const MIN_COPIED: usize = 24;

/// How much of the card's colour a dimmed square gets.
const DIMMED_SQUARE: f32 = 0.75;

/// A rectangle in device pixels.
#[derive(Clone, Copy)]
struct Px {
    x0: i32,
    y0: i32,
    x1: i32,
    y1: i32,
}

impl Px {
    fn shrunk(self, by: i32) -> Self {
        Self { x0: self.x0 + by, y0: self.y0 + by, x1: self.x1 - by, y1: self.y1 - by }
    }
}

/// Predicates for what is dimmed.
pub(crate) struct Dimmed<'a> {
    /// Takes the index of a part.
    pub part: &'a dyn Fn(usize) -> bool,
    /// Takes the index of a part and that of a square in it.
    pub cell: &'a dyn Fn(usize, usize) -> bool,
}

/// Paints the visible region into `out`. `ratio` is the device pixel ratio.
pub(crate) fn paint(scene: &Scene, camera: Camera, ratio: f32, palette: &Palette, dimmed: &Dimmed<'_>, out: &mut Bitmap) {
    let device = |length: f32| whole(length * ratio);
    out.reset(usize::try_from(device(camera.window.w)).unwrap_or(0), usize::try_from(device(camera.window.h)).unwrap_or(0), palette.ground);
    let dim_ok = mixed(palette.ok, palette.card.0, DIMMED_SQUARE);
    let mut brush = Brush { camera, ratio, palette, out, dim_ok, columns: Vec::new(), faulty: Vec::new() };
    for (at, part) in scene.parts.iter().enumerate().filter(|(_, part)| camera.sees(part.rect)) {
        let dim = (dimmed.part)(at);
        brush.part(part, dim);
        if let Some(cells) = &part.cells {
            brush.cells(cells, &|index| dim || (dimmed.cell)(at, index));
        }
    }
}

struct Brush<'a> {
    camera: Camera,
    ratio: f32,
    palette: &'a Palette,
    out: &'a mut Bitmap,
    /// The colour of a healthy square that is dimmed.
    dim_ok: Color,
    /// The pixels of each column of the current squares. Like `faulty`, it is kept to reuse its memory.
    columns: Vec<(i32, i32)>,
    /// The current squares that are not healthy, by index.
    faulty: Vec<(usize, Health)>,
}

impl Brush<'_> {
    fn px(&self, rect: Rect) -> Px {
        let scale = self.camera.scale * self.ratio;
        let x = |at: f32| whole((at - self.camera.corner.x) * scale);
        let y = |at: f32| whole((at - self.camera.corner.y) * scale);
        let (x0, y0) = (x(rect.x), y(rect.y));
        Px { x0, y0, x1: x(rect.right()).max(x0 + 1), y1: y(rect.bottom()).max(y0 + 1) }
    }

    fn part(&mut self, part: &Part, dim: bool) {
        let at = self.px(part.rect);
        let faded = |color: Color| if dim { mixed(color, self.palette.ground, 0.65) } else { color };
        let (fill, mut line) = match part.content {
            Content::Lane { .. } => self.palette.area,
            Content::Meter { permille, .. } => {
                let filled = Rect { w: part.rect.w * (permille.min(1000) as f32 / 1000.0), ..part.rect };
                let (area, bar) = (faded(self.palette.area.1), faded(self.palette.color_of(part.health)));
                self.out.fill(at, area);
                let filled = self.px(filled);
                self.out.fill(filled, bar);
                return;
            }
            Content::Mark(_) => (self.palette.color_of(part.health), self.palette.color_of(part.health)),
            Content::Section { .. } | Content::Tick { .. } => return,
            _ => self.palette.card,
        };
        if part.health >= Health::Look {
            line = self.palette.color_of(part.health);
        }
        if part.presence != Drawn::Seen {
            line = mixed(line, self.palette.ground, 0.4);
        }
        let (fill, line) = (faded(fill), faded(line));
        let small = at.x1 - at.x0 < 5 || at.y1 - at.y0 < 5;
        self.out.fill(at, line);
        if !small {
            let width = if part.health == Health::Broken { 2 } else { 1 };
            self.out.fill(at.shrunk(width), fill);
        }
    }

    /// Paints the visible rows of squares. Coordinates are computed for each row and column, not for each square.
    fn cells(&mut self, cells: &Cells, is_dim: &dyn Fn(usize) -> bool) {
        let per_row = cells.columns.max(1) as usize;
        let (mut columns, mut faulty) = (std::mem::take(&mut self.columns), std::mem::take(&mut self.faulty));
        columns.clear();
        columns.extend((0..per_row.min(cells.of.len())).map(|at| self.px(cells.rect(at))).map(|it| (it.x0, it.x1)));
        let (ok, dim) = (self.palette.ok, self.dim_ok);
        for (row, squares) in cells.of.chunks(per_row).enumerate() {
            let first = cells.rect(row * per_row);
            if !self.camera.sees(Rect { w: per_row as f32 * cells.pitch, ..first }) {
                continue;
            }
            let at = self.px(first);
            for (index, ((_, health), &(x0, x1))) in (row * per_row..).zip(squares.iter().zip(&columns)) {
                if *health == Health::Ok {
                    self.out.fill(Px { x0, x1, ..at }, if is_dim(index) { dim } else { ok });
                } else {
                    faulty.push((index, *health));
                }
            }
        }
        // Faults are painted last, so that no neighbour hides them however small the squares are.
        for (index, health) in faulty.drain(..) {
            self.cell(cells, index, health, is_dim(index));
        }
        (self.columns, self.faulty) = (columns, faulty);
    }

    fn cell(&mut self, cells: &Cells, index: usize, health: Health, dim: bool) {
        let rect = cells.rect(index);
        if !self.camera.sees(rect) {
            return;
        }
        let color = self.palette.color_of(health);
        let color = if dim { mixed(color, self.palette.card.0, DIMMED_SQUARE) } else { color };
        let mut at = self.px(rect);
        let side = at.x1 - at.x0;
        match health {
            // A fault is never smaller than two pixels.
            Health::Broken | Health::Look if side < 3 => {
                at = Px { x1: at.x0 + 2, y1: at.y0 + 2, ..at };
                self.out.fill(at, color);
            }
            Health::Look if side >= 6 => self.triangle(at, color),
            Health::Broken if side >= 6 => self.diamond(at, color),
            Health::Unknown if side >= 6 => {
                self.out.fill(at, color);
                let hole = self.palette.card.0;
                self.out.fill(at.shrunk((side / 4).max(1)), hole);
            }
            _ => self.out.fill(at, color),
        }
    }

    /// The shape of a warning.
    fn triangle(&mut self, at: Px, color: Color) {
        let (side, middle) = (at.x1 - at.x0, i32::midpoint(at.x0, at.x1));
        for row in 0..side {
            let half = (row + 1) / 2;
            self.out.run(at.y0 + row, middle - half, middle + half + 1, color);
        }
    }

    /// The shape of a fault, slightly larger than its square.
    fn diamond(&mut self, at: Px, color: Color) {
        let (radius, middle) = ((at.x1 - at.x0) * 5 / 8, i32::midpoint(at.x0, at.x1));
        let center = i32::midpoint(at.y0, at.y1);
        for row in -radius..=radius {
            let half = radius - row.abs();
            self.out.run(center + row, middle - half, middle + half + 1, color);
        }
    }
}

/// Blends `share` of `with` into `color`.
fn mixed(color: Color, with: Color, share: f32) -> Color {
    let mut out = color;
    for (channel, other) in out.iter_mut().zip(with) {
        let value = f32::from(*channel) * (1.0 - share) + f32::from(other) * share;
        *channel = u8::try_from(whole(value)).unwrap_or(255);
    }
    out
}

#[expect(clippy::cast_possible_truncation, reason = "pixels of a screen; what lies beyond is cut off")]
fn whole(value: f32) -> i32 {
    (value + 0.5).floor() as i32
}

/// The indices of the innermost focusable part at a point, and of the square there, if any.
pub(crate) fn part_at(scene: &Scene, point: Point) -> Option<(usize, Option<usize>)> {
    let holds = |part: &Part| {
        let r = part.rect;
        point.x >= r.x && point.x < r.right() && point.y >= r.y && point.y < r.bottom()
    };
    let (at, part) = scene.parts.iter().enumerate().rev().find(|(_, part)| part.focusable && holds(part))?;
    Some((at, part.cells.as_ref().and_then(|cells| cells.index_at(point))))
}

#[cfg(test)]
mod tests {
    use porthole_layout::geometry::Size;
    use porthole_layout::scene::Texts;
    use porthole_model::object_ref::ObjectRef;
    use porthole_model::part::PartId;

    use super::*;

    const PALETTE: Palette = Palette {
        ground: [255; 4],
        area: ([240; 4], [230; 4]),
        card: ([250; 4], [200; 4]),
        ok: [1; 4],
        unknown: [2; 4],
        look: [3; 4],
        broken: [4; 4],
    };

    /// A tile with ten squares per row. The fourth square is broken.
    fn scene(count: usize, pitch: f32) -> Scene {
        let of = (0..count).map(|i| (ObjectRef::pod(None, format!("p{i}")), if i == 3 { Health::Broken } else { Health::Ok })).collect();
        let cells = Cells { at: Point { x: 10.0, y: 10.0 }, columns: 10, pitch, of };
        let rect = Rect { x: 5.0, y: 5.0, w: 10.0 * pitch + 10.0, h: cells.height() + 10.0 };
        let part = Part { rect, cells: Some(cells), ..Part::new(PartId::Node("n".to_owned()), Content::Note(Texts::default())) };
        Scene { size: Size { w: rect.right() + 5.0, h: rect.bottom() + 5.0 }, parts: vec![part], edges: Vec::new() }
    }

    fn painted(scene: &Scene, scale: f32, dim: bool) -> Bitmap {
        let window = Size { w: scene.size.w * scale, h: scene.size.h * scale };
        let mut out = Bitmap::default();
        let camera = Camera { corner: Point::default(), scale, window };
        paint(scene, camera, 1.0, &PALETTE, &Dimmed { part: &|_| false, cell: &|_, _| dim }, &mut out);
        assert_eq!(out.pixels.len(), out.w * out.h);
        out
    }

    #[test]
    fn a_fault_is_seen_at_every_distance() {
        for scale in [0.05, 0.1, 0.3, 1.0, 4.0] {
            let out = painted(&scene(1000, 10.0), scale, false);
            let broken = out.pixels.iter().filter(|it| **it == PALETTE.broken).count();
            assert!(broken >= 1, "at {scale}");
        }
    }

    #[test]
    fn what_is_dimmed_keeps_no_full_colour() {
        let out = painted(&scene(40, 10.0), 2.0, true);
        assert!(!out.pixels.iter().any(|it| [PALETTE.broken, PALETTE.ok].contains(it)));
    }

    #[test]
    fn each_health_has_its_own_shape() {
        let forms: Vec<usize> = [Health::Ok, Health::Unknown, Health::Look, Health::Broken]
            .into_iter()
            .map(|health| {
                let mut scene = scene(1, 30.0);
                if let Some(cells) = scene.parts.first_mut().and_then(|it| it.cells.as_mut()) {
                    cells.of = vec![(ObjectRef::pod(None, "p"), health)];
                }
                painted(&scene, 1.0, false).pixels.iter().filter(|it| **it == PALETTE.color_of(health)).count()
            })
            .collect();
        let mut different = forms.clone();
        different.sort_unstable();
        different.dedup();
        assert_eq!(different.len(), forms.len(), "{forms:?}");
    }

    #[test]
    fn a_pointer_finds_the_square_and_the_tile() {
        let scene = scene(25, 10.0);
        assert_eq!(part_at(&scene, Point { x: 42.0, y: 12.0 }), Some((0, Some(3))));
        assert_eq!(part_at(&scene, Point { x: 64.0, y: 35.0 }), Some((0, None)), "the last row has five");
        assert_eq!(part_at(&scene, Point { x: 1.0, y: 1.0 }), None);
    }
}
