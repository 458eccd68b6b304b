//! The minimap: an overview of the scene with the viewport outlined.

use porthole_base::i18n::Lang;
use porthole_base::text;
use porthole_export::svg::decimal::tenths;
use porthole_export::svg::parts::health_class;
use porthole_export::svg::shapes::n;
use porthole_layout::geometry::{Point, Rect, Size};
use porthole_layout::scene::{Health, Scene};
use wasm_bindgen::JsCast;
use web_sys::Element;
use yew::prelude::*;

use crate::ui::diagram::camera::{Camera, clamp};

const MAX_FAULTS: usize = 150;

/// The minimap, or nothing if the whole scene is visible. `on_go` receives the scene point to centre on.
pub(crate) fn minimap(scene: &Scene, camera: Camera, lang: Lang, on_go: &Callback<Point>) -> Html {
    let seen = Rect { x: camera.corner.x, y: camera.corner.y, w: camera.window.w / camera.scale, h: camera.window.h / camera.scale };
    if seen.w >= scene.size.w * 0.98 && seen.h >= scene.size.h * 0.98 {
        return Html::default();
    }
    let Size { w, h } = scene.size;
    let size = scene.size;
    let areas = scene.parts.iter().filter(|part| part.parent.is_none());
    let faults = scene.parts.iter().filter(|part| part.health == Health::Broken && part.parent.is_some()).take(MAX_FAULTS);
    let rect = |at: Rect, class: String| html! { <rect {class} x={n(at.x)} y={n(at.y)} width={n(at.w)} height={n(at.h)} /> };
    let on_go = on_go.clone();
    let go = Callback::from(move |event: PointerEvent| {
        if event.buttons() == 0 {
            return;
        }
        let Some(map) = event.current_target().and_then(|it| it.dyn_into::<Element>().ok()) else { return };
        event.stop_propagation();
        let at = map.get_bounding_client_rect();
        #[expect(clippy::cast_possible_truncation, reason = "shares of a small picture")]
        let share = |from: i32, start: f64, length: f64| ((f64::from(from) - start) / length.max(1.0)).clamp(0.0, 1.0) as f32;
        on_go.emit(Point {
            x: share(event.client_x(), at.x(), at.width()) * size.w,
            y: share(event.client_y(), at.y(), at.height()) * size.h,
        });
    });
    // A minimum size keeps faults visible in a large scene.
    let min_size = w.max(h) / 60.0;
    let window = Rect {
        x: clamp(seen.x, 0.0, w),
        y: clamp(seen.y, 0.0, h),
        w: clamp(seen.right(), 0.0, w) - clamp(seen.x, 0.0, w),
        h: clamp(seen.bottom(), 0.0, h) - clamp(seen.y, 0.0, h),
    };
    let (width, height) = if w * 0.62 > h { (168.0, 168.0 * h / w) } else { (104.0 * w / h, 104.0) };
    html! {
        <svg class="dg-minimap" viewBox={format!("0 0 {} {}", tenths(w), tenths(h))} width={n(width)} height={n(height.max(24.0))} preserveAspectRatio="none"
            role="img" aria-label={text!("Diagram overview", "全图缩略").get(lang)} onpointerdown={go.clone()} onpointermove={go}>
            { for areas.map(|part| rect(part.rect, format!("dg-mini {}", health_class(part.health)))) }
            { for faults.map(|part| rect(Rect { w: part.rect.w.max(min_size), h: part.rect.h.max(min_size), ..part.rect }, "dg-mini-fault".to_owned())) }
            { rect(window, "dg-mini-window".to_owned()) }
        </svg>
    }
}
