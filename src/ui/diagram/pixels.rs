//! Paints large scenes on a canvas: a bitmap from [`raster`](crate::ui::diagram::raster), with headings and rings drawn on top.

use std::cell::RefCell;

use porthole_base::i18n::Lang;
use porthole_base::strings::truncate;
use porthole_export::captions::caption_text;
use porthole_layout::geometry::Rect;
use porthole_layout::measure::ems;
use porthole_layout::scene::{Content, Part, Scene};
use wasm_bindgen::{Clamped, JsCast, JsValue};
use web_sys::{CanvasRenderingContext2d, HtmlCanvasElement, ImageData};

use crate::ui::diagram::camera::Camera;
use crate::ui::diagram::emphasis::Emphasis;
use crate::ui::diagram::raster::{Bitmap, Color, Dimmed, Palette, paint};

/// Font size of a heading, at any zoom.
const HEADING_SIZE: f32 = 12.5;

thread_local! {
    static BITMAP: RefCell<Bitmap> = RefCell::default();
}

/// One frame to paint.
pub(crate) struct Pixels<'a> {
    pub scene: &'a Scene,
    pub camera: Camera,
    pub emphasis: &'a Emphasis,
    /// The result of [`Emphasis::lifted`].
    pub lifted: &'a [bool],
    /// The rectangles of the selected, focused and hovered parts, in that order.
    pub rings: [Option<Rect>; 3],
    pub lang: Lang,
}

impl Pixels<'_> {
    /// Paints the frame. Fails if the browser provides no 2D context or rejects a call.
    pub(crate) fn paint(&self, canvas: &HtmlCanvasElement) -> Result<(), JsValue> {
        let window = web_sys::window().ok_or(JsValue::NULL)?;
        #[expect(clippy::cast_possible_truncation, reason = "a ratio of pixels, about 1")]
        let ratio = window.device_pixel_ratio() as f32;
        let style = window.get_computed_style(canvas)?.ok_or(JsValue::NULL)?;
        let token = |name: &str| style.get_property_value(name).unwrap_or_default();
        let color = |name: &str| parse(&token(name));
        let palette = Palette {
            ground: color("--dg-ground"),
            area: (color("--dg-area"), color("--dg-area-line")),
            card: (color("--dg-card"), color("--dg-card-line")),
            ok: color("--dg-ok"),
            unknown: color("--dg-unknown-line"),
            look: color("--dg-look-line"),
            broken: color("--dg-broken"),
        };
        let context = canvas.get_context("2d")?.and_then(|it| it.dyn_into::<CanvasRenderingContext2d>().ok()).ok_or(JsValue::NULL)?;
        BITMAP.with_borrow_mut(|bitmap| {
            let dimmed = Dimmed {
                part: &|at| self.lifted.get(at) == Some(&false),
                cell: &|at, cell| {
                    if self.lifted.is_empty() {
                        return false;
                    }
                    let of = self.scene.parts.get(at).and_then(|part| part.cells.as_ref()?.of.get(cell));
                    of.is_some_and(|(object, _)| self.emphasis.dims(object))
                },
            };
            paint(self.scene, self.camera, ratio, &palette, &dimmed, bitmap);
            let (w, h) = (u32::try_from(bitmap.w).unwrap_or(0), u32::try_from(bitmap.h).unwrap_or(0));
            if w == 0 || h == 0 {
                return Ok(());
            }
            if (canvas.width(), canvas.height()) != (w, h) {
                canvas.set_width(w);
                canvas.set_height(h);
            }
            let image = ImageData::new_with_u8_clamped_array_and_sh(Clamped(bitmap.pixels.as_flattened()), w, h)?;
            context.put_image_data(&image, 0.0, 0.0)
        })?;
        context.set_transform(f64::from(ratio), 0.0, 0.0, f64::from(ratio), 0.0, 0.0)?;
        self.headings(&context, &token("--dg-soft"))?;
        for (ring, color, width) in
            [(self.rings[2], "--dg-accent", 1.0), (self.rings[1], "--focus", 2.0), (self.rings[0], "--dg-accent", 3.0)]
        {
            if let Some(at) = ring.map(|it| self.on_page(it)) {
                context.set_stroke_style_str(&token(color));
                context.set_line_width(width);
                context.stroke_rect(f64::from(at.x - 2.0), f64::from(at.y - 2.0), f64::from(at.w + 4.0), f64::from(at.h + 4.0));
            }
        }
        Ok(())
    }

    fn on_page(&self, rect: Rect) -> Rect {
        let Camera { corner, scale, .. } = self.camera;
        Rect { x: (rect.x - corner.x) * scale, y: (rect.y - corner.y) * scale, w: rect.w * scale, h: rect.h * scale }
    }

    fn headings(&self, context: &CanvasRenderingContext2d, color: &str) -> Result<(), JsValue> {
        let scale = self.camera.scale;
        let seen = self.scene.parts.iter().enumerate().filter(|(_, part)| self.camera.sees(part.rect));
        for (_, part) in seen.filter(|(at, _)| self.lifted.get(*at) != Some(&false)) {
            let r = self.on_page(part.rect);
            if matches!(part.content, Content::Section { .. }) && r.w > 60.0 {
                context.set_fill_style_str(color);
                context.set_font("700 12.5px system-ui, sans-serif");
                // The heading stays visible when its area scrolls out to the left.
                let (x, y) = (r.x.max(0.0) + 10.0, r.y + (20.0 * scale).max(HEADING_SIZE + 2.0));
                let title = self.title(part);
                if self.heading_limit(part) > r.right() && x + ems(&title) * HEADING_SIZE > r.right() {
                    // Erase the area's border where the heading crosses it.
                    context.clear_rect(f64::from(r.right() - 3.0), f64::from(y - HEADING_SIZE), 6.0, f64::from(HEADING_SIZE + 4.0));
                }
                write(context, &title, x, y, self.heading_limit(part) - x - 8.0, HEADING_SIZE * 0.6)?;
            }
        }
        Ok(())
    }

    /// The x coordinate up to which a heading may extend. That of a top-level area may overflow up to the next area.
    fn heading_limit(&self, of: &Part) -> f32 {
        if of.parent.is_some() {
            return self.on_page(of.rect).right();
        }
        let beside = |it: &Rect| it.x >= of.rect.right() && it.y < of.rect.bottom() && it.bottom() > of.rect.y;
        let areas = self.scene.parts.iter().filter(|it| it.parent.is_none()).map(|it| it.rect);
        areas.filter(beside).map(|it| self.on_page(it).x).fold(self.camera.window.w, f32::min)
    }

    fn title(&self, part: &Part) -> String {
        part.captions().iter().map(|it| caption_text(it, self.lang)).collect::<Vec<_>>().join("  ")
    }
}

/// Draws the text, truncated to `room`.
fn write(context: &CanvasRenderingContext2d, words: &str, x: f32, y: f32, room: f32, letter: f32) -> Result<(), JsValue> {
    #[expect(clippy::cast_possible_truncation, clippy::cast_sign_loss, reason = "letters that fit on a screen")]
    let letters = (room / letter).max(0.0) as usize;
    if letters < 3 {
        return Ok(());
    }
    context.fill_text(&truncate(words, letters), f64::from(x), f64::from(y))
}

/// Parses `#rgb` or `#rrggbb`, and falls back to grey.
fn parse(color: &str) -> Color {
    let hex = color.trim().trim_start_matches('#');
    let wide: String = if hex.len() == 3 { hex.chars().flat_map(|it| [it, it]).collect() } else { hex.to_owned() };
    u32::from_str_radix(&wide, 16).map_or([128, 128, 128, 255], |it| {
        let [_, red, green, blue] = it.to_be_bytes();
        [red, green, blue, 255]
    })
}
