//! Status icons. Each health has its own shape, so that none depends on colour alone.

use porthole_layout::scene::{Drawn, Health};

use crate::svg::shapes::{n, path};
use crate::svg::tree::{Svg, svg};

/// The status icon, 16 units wide and centred on `x`, `y`.
pub(crate) fn state(health: Health, presence: Drawn, x: f32, y: f32) -> Svg {
    let (class, outline, mark) = match (presence, health) {
        (Drawn::NotShown, _) | (_, Health::Unknown) => {
            ("dg-icon dg-icon-unknown", CIRCLE, "M-2.3 -1.8a2.4 2.4 0 1 1 3.4 2.2c-.8 .4-1.1 .8-1.1 1.6M0 4.1v.2")
        }
        (_, Health::Ok) => ("dg-icon dg-icon-ok", CIRCLE, "M-3.4 .3l2.3 2.4 4.5-5"),
        (_, Health::Look) => ("dg-icon dg-icon-look", "M0 -7.6L8.2 6.6H-8.2z", "M0 -2.6v4.2M0 4v.2"),
        (_, Health::Broken) => {
            ("dg-icon dg-icon-broken", "M-3.2 -7.6h6.4l4.4 4.4v6.4l-4.4 4.4h-6.4l-4.4 -4.4v-6.4z", "M-2.7 -2.7l5.4 5.4M2.7 -2.7l-5.4 5.4")
        }
    };
    Svg::group(svg![path("dg-icon-shape", outline), path("dg-icon-mark", mark)])
        .with("class", class)
        .with("transform", format!("translate({} {})", n(x), n(y)))
}

/// A small status icon for the corner of another icon.
pub(super) fn badge(health: Health, x: f32, y: f32) -> Svg {
    let transform = format!("translate({} {}) scale(.68)", n(x), n(y));
    Svg::group(state(health, Drawn::Seen, 0.0, 0.0)).with("class", "dg-badge").with("transform", transform)
}

const CIRCLE: &str = "M-7.5 0a7.5 7.5 0 1 0 15 0a7.5 7.5 0 1 0 -15 0z";

/// The icon of a note about the input, centred on `x`, `y`.
pub(super) fn note(x: f32, y: f32) -> Svg {
    path("dg-inferred", format!("{CIRCLE}M0 -.8v4.4M0 -3.6v.2")).with("transform", format!("translate({} {})", n(x), n(y)))
}

/// The icon for an inferred part: two waves, 10 units wide and centred on `x`, `y`.
pub(crate) fn inferred(x: f32, y: f32) -> Svg {
    path("dg-inferred", format!("M{} {}q2.5 -3 5 0t5 0m-10 4q2.5 -3 5 0t5 0", n(x - 5.0), n(y - 2.0)))
}
