//! The camera: converts between scene units and pixels, and implements pan and zoom.

use porthole_export::svg::decimal::hundredths;
use porthole_layout::geometry::{Point, Rect, Size};

use crate::ui::route::Look;

const MAX_SCALE: f32 = 3.0;
/// The largest initial scale, so that a small cluster is not blown up to fill the screen.
const MAX_START_SCALE: f32 = 1.3;
/// The smallest initial scale: the smallest text, 10.5 units, is then 12 pixels high.
const MIN_START_SCALE: f32 = 12.0 / 10.5;
/// Margin before an anchor that is larger than the viewport.
const ANCHOR_MARGIN: f32 = 10.0;

/// The visible region of a scene.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) struct Camera {
    /// The scene point at the top left of the viewport.
    pub corner: Point,
    /// Pixels per scene unit.
    pub scale: f32,
    /// Size of the viewport, in pixels.
    pub window: Size,
}

impl Camera {
    /// Fits the whole scene into the viewport, centred horizontally.
    pub(crate) fn fit(scene: Size, window: Size) -> Self {
        let scale = scale_of(window.w, scene.w).min(scale_of(window.h, scene.h)).min(MAX_START_SCALE);
        Self::centered(scene, window, scale)
    }

    /// The initial camera. It shows the whole scene if the text is then readable, otherwise the whole width, otherwise the area
    /// around `anchor` at a readable scale.
    ///
    /// Without an `anchor`, it always shows the whole scene.
    pub(crate) fn start(scene: Size, window: Size, anchor: Option<Rect>) -> Self {
        let Some(anchor) = anchor else { return Self::fit(scene, window) };
        let width = scale_of(window.w, scene.w);
        let all = width.min(scale_of(window.h, scene.h));
        let preferred = if all >= MIN_START_SCALE { all } else { width };
        let scale = preferred.clamp(MIN_START_SCALE, MAX_START_SCALE);
        let mut camera = Self::centered(scene, window, scale);
        let seen = window.h / scale;
        // An anchor taller than the viewport is shown from its top, where its name is.
        let top = if anchor.h > seen { anchor.y - ANCHOR_MARGIN } else { anchor.center().y - seen / 2.0 };
        camera.corner.y = clamp(top, 0.0, (scene.h - seen).max(0.0));
        if scene.w * scale > window.w {
            let seen = window.w / scale;
            let from = if anchor.w > seen { anchor.x - ANCHOR_MARGIN } else { anchor.center().x - seen / 2.0 };
            camera.corner.x = clamp(from, 0.0, scene.w - seen);
        }
        camera
    }

    fn centered(scene: Size, window: Size, scale: f32) -> Self {
        let x = (scene.w - window.w / scale) / 2.0;
        Self { corner: Point { x, y: 0.0 }, scale, window }
    }

    /// Zooms by `factor` around the pixel `at`.
    #[must_use]
    pub(crate) fn zoomed(self, scene: Size, at: Point, factor: f32) -> Self {
        let min_scale = Self::fit(scene, self.window).scale.min(1.0) * 0.5;
        let scale = clamp(self.scale * factor, min_scale, MAX_SCALE);
        let under = self.to_scene(at);
        Self { corner: Point { x: under.x - at.x / scale, y: under.y - at.y / scale }, scale, ..self }.clamped(scene)
    }

    /// Restores a camera from its position in the URL.
    pub(crate) fn of_look(scene: Size, window: Size, look: Look) -> Self {
        let camera = Self { corner: Point::default(), scale: (look.permille as f32 / 1000.0).clamp(0.01, MAX_SCALE), window };
        camera.around(scene, Point { x: look.x as f32, y: look.y as f32 })
    }

    /// The position to store in the URL.
    pub(crate) fn look(self) -> Look {
        #[expect(clippy::cast_possible_truncation, reason = "units of the scene, far below the largest")]
        let whole = |value: f32| (value + 0.5).floor() as i32;
        let middle = self.to_scene(Point { x: self.window.w / 2.0, y: self.window.h / 2.0 });
        Look { x: whole(middle.x), y: whole(middle.y), permille: u32::try_from(whole(self.scale * 1000.0)).unwrap_or(1) }
    }

    /// Pans by a pointer movement, in pixels.
    #[must_use]
    pub(crate) fn panned(self, scene: Size, dx: f32, dy: f32) -> Self {
        let corner = Point { x: self.corner.x - dx / self.scale, y: self.corner.y - dy / self.scale };
        Self { corner, ..self }.clamped(scene)
    }

    /// Pans as little as needed to show `rect` with a margin.
    #[must_use]
    pub(crate) fn showing(self, scene: Size, rect: Rect) -> Self {
        let room = 16.0;
        let corner = Point {
            x: shifted(self.corner.x, self.window.w / self.scale, rect.x - room, rect.right() + room),
            y: shifted(self.corner.y, self.window.h / self.scale, rect.y - room, rect.bottom() + room),
        };
        Self { corner, ..self }.clamped(scene)
    }

    /// Like [`Self::showing`], but does not move if `rect` is already fully visible.
    #[must_use]
    pub(crate) fn showing_if_cut(self, scene: Size, rect: Rect) -> Self {
        let window = Rect { x: self.corner.x, y: self.corner.y, w: self.window.w / self.scale, h: self.window.h / self.scale };
        if window.contains(rect) { self } else { self.showing(scene, rect) }
    }

    /// Centres on a scene point.
    #[must_use]
    pub(crate) fn around(self, scene: Size, middle: Point) -> Self {
        let corner = Point { x: middle.x - self.window.w / self.scale / 2.0, y: middle.y - self.window.h / self.scale / 2.0 };
        Self { corner, ..self }.clamped(scene)
    }

    /// Whether any part of `rect` is visible.
    pub(crate) fn sees(self, rect: Rect) -> bool {
        let window = Rect { x: self.corner.x, y: self.corner.y, w: self.window.w / self.scale, h: self.window.h / self.scale };
        window.overlaps(rect)
    }

    /// Converts a pixel position to a scene point.
    pub(crate) fn to_scene(self, at: Point) -> Point {
        Point { x: self.corner.x + at.x / self.scale, y: self.corner.y + at.y / self.scale }
    }

    /// The `viewBox` attribute.
    pub(crate) fn view_box(self) -> String {
        let (w, h) = (self.window.w / self.scale, self.window.h / self.scale);
        format!("{} {} {} {}", hundredths(self.corner.x), hundredths(self.corner.y), hundredths(w), hundredths(h))
    }

    /// Keeps the centre of the viewport over the scene, so that the user cannot pan the scene out of sight.
    pub(crate) fn clamped(self, scene: Size) -> Self {
        let half = (self.window.w / self.scale / 2.0, self.window.h / self.scale / 2.0);
        let corner = Point {
            x: clamp(self.corner.x, -half.0, (scene.w - half.0).max(-half.0)),
            y: clamp(self.corner.y, -half.1, (scene.h - half.1).max(-half.1)),
        };
        Self { corner, ..self }
    }
}

/// `value` limited to `low..=high`. Unlike `f32::clamp`, it does not panic if `low > high` or a limit is NaN.
pub(crate) fn clamp(value: f32, low: f32, high: f32) -> f32 {
    value.min(high).max(low)
}

fn scale_of(window: f32, scene: f32) -> f32 {
    if scene > 0.0 && window > 0.0 { window / scene } else { 1.0 }
}

/// Shifts `corner` along one axis until `from..to` is visible, or its start if it does not fit.
fn shifted(corner: f32, length: f32, from: f32, to: f32) -> f32 {
    if from < corner || to - from > length {
        from
    } else if to > corner + length {
        to - length
    } else {
        corner
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const SCENE: Size = Size { w: 1000.0, h: 800.0 };
    const WINDOW: Size = Size { w: 500.0, h: 900.0 };

    fn at(x: f32, w: f32) -> Rect {
        Rect { x, y: 0.0, w, h: 40.0 }
    }

    #[test]
    fn fit_shows_everything_in_the_middle() {
        let camera = Camera::fit(SCENE, WINDOW);
        assert_eq!((camera.scale, camera.corner.x), (0.5, 0.0));
        let wide = Camera::fit(SCENE, Size { w: 3000.0, h: 400.0 });
        assert_eq!((wide.scale, wide.corner.x), (0.5, -2500.0));
    }

    #[test]
    fn zoom_keeps_the_point_under_the_pointer() {
        let camera = Camera::fit(SCENE, WINDOW);
        let at = Point { x: 120.0, y: 200.0 };
        let before = camera.to_scene(at);
        let after = camera.zoomed(SCENE, at, 1.7).to_scene(at);
        assert!((before.x - after.x).abs() < 0.01 && (before.y - after.y).abs() < 0.01);
    }

    #[test]
    fn zoom_and_pan_are_limited() {
        let camera = Camera::fit(SCENE, WINDOW);
        assert!((camera.zoomed(SCENE, Point::default(), 1e9).scale - MAX_SCALE).abs() < 1e-6);
        assert!((camera.zoomed(SCENE, Point::default(), 1e-9).scale - 0.25).abs() < 1e-6);
        let away = camera.panned(SCENE, -1e9, 1e9);
        let middle = away.to_scene(Point { x: 250.0, y: 450.0 });
        assert!((middle.x - SCENE.w).abs() < 0.01 && middle.y.abs() < 0.01, "{middle:?}");
    }

    #[test]
    fn a_camera_round_trips_through_the_url() {
        let camera = Camera::fit(SCENE, WINDOW).zoomed(SCENE, Point { x: 100.0, y: 40.0 }, 2.3);
        let back = Camera::of_look(SCENE, WINDOW, camera.look());
        assert!((back.corner.x - camera.corner.x).abs() < 1.0 && (back.scale - camera.scale).abs() < 0.001);
        assert_eq!(back.look(), camera.look());
    }

    #[test]
    fn a_phone_starts_readable() {
        let phone = Camera::start(SCENE, Size { w: 390.0, h: 500.0 }, Some(at(450.0, 100.0)));
        assert!((phone.scale - MIN_START_SCALE).abs() < 1e-6);
        assert!((phone.to_scene(Point { x: 195.0, y: 0.0 }).x - 500.0).abs() < 0.01);
    }

    #[test]
    fn a_fault_far_down_is_in_the_middle() {
        let camera = Camera::start(SCENE, Size { w: 390.0, h: 400.0 }, Some(Rect { x: 400.0, y: 500.0, w: 100.0, h: 40.0 }));
        let middle = camera.to_scene(Point { x: 195.0, y: 200.0 });
        assert!((middle.x - 450.0).abs() < 0.01 && (middle.y - 520.0).abs() < 0.01, "{middle:?}");
    }

    #[test]
    fn what_is_higher_than_the_window_begins_with_its_name() {
        let camera = Camera::start(SCENE, Size { w: 390.0, h: 300.0 }, Some(Rect { x: 400.0, y: 200.0, w: 100.0, h: 500.0 }));
        assert!((camera.corner.y - 190.0).abs() < 0.01, "{camera:?}");
    }

    #[test]
    fn what_is_wider_than_a_phone_begins_at_its_left_end() {
        let window = Size { w: 390.0, h: 500.0 };
        let lanes = Camera::start(SCENE, window, Some(at(100.0, 880.0)));
        assert!((lanes.corner.x - 90.0).abs() < 0.01, "{lanes:?}");
    }

    #[test]
    fn a_hidden_part_comes_into_view() {
        let camera = Camera::start(SCENE, Size { w: 390.0, h: 500.0 }, Some(at(450.0, 100.0)));
        let rect = Rect { x: 900.0, y: 700.0, w: 60.0, h: 40.0 };
        let moved = camera.showing(SCENE, rect);
        let end = Point { x: moved.corner.x + 390.0 / moved.scale, y: moved.corner.y + 500.0 / moved.scale };
        assert!(moved.corner.x <= rect.x && end.x >= rect.right() && end.y >= rect.bottom());
        assert!(!camera.sees(rect) && moved.sees(rect));
        assert_eq!(moved.showing(SCENE, rect), moved);
    }
}
