//! The icons of the application map: outlines in a square of 16 units around the origin.

use crate::export::svg::shapes::{n, path};
use crate::export::svg::tree::Svg;
use crate::layout::scene::Symbol;

/// The icon, centred on `x`, `y`.
pub fn symbol(symbol: Symbol, x: f32, y: f32) -> Svg {
    path("dg-symbol", outline(symbol)).with("transform", format!("translate({} {})", n(x), n(y)))
}

fn outline(symbol: Symbol) -> &'static str {
    match symbol {
        // A cube.
        Symbol::Workload => "M0-7.5l6.5 3.7v7.6L0 7.5l-6.5-3.7v-7.6zM-6.5-3.8L0 0l6.5-3.8M0 0v7.5",
        // A stack of sheets.
        Symbol::StatefulSet => "M0-7l7 3.5L0 0l-7-3.5zM-7 0l7 3.5L7 0M-7 3.5L0 7l7-3.5",
        // A square in each corner.
        Symbol::DaemonSet => "M-6.5-6.5h5v5h-5zM1.5-6.5h5v5h-5zM-6.5 1.5h5v5h-5zM1.5 1.5h5v5h-5z",
        // A clock.
        Symbol::Job => "M-7 0A7 7 0 1 0 7 0A7 7 0 1 0-7 0M0-4v4l3 2",
        // A cylinder.
        Symbol::Database => "M-6-4.8a6 2.4 0 1 0 12 0a6 2.4 0 1 0-12 0v9.6a6 2.4 0 0 0 12 0v-9.6M-6 0a6 2.4 0 0 0 12 0",
        // Messages in a row.
        Symbol::Queue => "M-7-5v10M-3.5-5v10M0-5v10M3-3.5L7 0L3 3.5",
        // Two cards, one behind the other.
        Symbol::Group => "M-7-3h10V7H-7zM-3.5-3v-4H7V3.5H3",
        // A globe.
        Symbol::Entry => "M-7 0A7 7 0 1 0 7 0A7 7 0 1 0-7 0h14M0-7a3.2 7 0 0 0 0 14a3.2 7 0 0 0 0-14",
        // A cloud.
        Symbol::Outside => "M-4 5a3.4 3.4 0 0 1-.6-6.7a4.6 4.6 0 0 1 8.9-.4a3.6 3.6 0 0 1-.3 7.1z",
        // A line that forks.
        Symbol::Service => "M-7 0H7M-2 0l4-5.5h5M-2 0l4 5.5h5",
        // A sheet with lines.
        Symbol::Config => "M-5.5-7h7l4 4V7h-11zM-2.5 0h5M-2.5 3.5h5",
        // A key.
        Symbol::Secret => "M-7 3a3.6 3.6 0 1 0 7.2 0A3.6 3.6 0 1 0-7 3M-.8 .4L6-6.4M3.2-3.6L6-.8",
        // A drive.
        Symbol::Volume => "M-7 1l2.5-6.5h9L7 1v5H-7zh14M3.5 3.5h.5",
        // A shield.
        Symbol::Guard => "M0-7.5l6 2.3v4.7Q6 5 0 7.5Q-6 5-6-.5v-4.7z",
        // A diamond.
        Symbol::Other => "M0-7l7 7-7 7-7-7z",
    }
}
