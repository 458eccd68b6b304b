//! The icons of the diagram: outlines in a square of 16 units around the origin.

use porthole_layout::scene::Symbol;
use porthole_model::component::Role;

use crate::svg::shapes::{n, path};
use crate::svg::tree::Svg;

/// The icon, centred on `x`, `y`.
pub(crate) fn symbol(symbol: Symbol, x: f32, y: f32) -> Svg {
    path("dg-symbol", outline(symbol)).with("transform", format!("translate({} {})", n(x), n(y)))
}

/// The icon of a roomy card.
pub(super) fn large_symbol(symbol: Symbol, x: f32, y: f32) -> Svg {
    path("dg-symbol", outline(symbol)).with("transform", format!("translate({} {}) scale(1.25)", n(x), n(y)))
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
        // A folder.
        Symbol::Namespace => "M-7-5.5h5l2 2.5h7v8.5H-7z",
        // Two servers.
        Symbol::Node => "M-6.5-6.5h13v5.5h-13zM-6.5 1h13v5.5h-13zM-3.8-3.7h.5M-3.8 3.8h.5",
        Symbol::Role(role) => of_role(role),
    }
}

fn of_role(role: Role) -> &'static str {
    match role {
        // A hub with spokes.
        Role::ApiServer => "M-3 0A3 3 0 1 0 3 0A3 3 0 1 0-3 0M0-3v-4.5M0 3v4.5M-2.6-1.5l-4-2.3M2.6-1.5l4-2.3M-2.6 1.5l-4 2.3M2.6 1.5l4 2.3",
        // A loop.
        Role::ControllerManager => "M5.4-3A6.2 6.2 0 1 0 6.2 1M6-7v4.2H1.8",
        // An arrow into a tray.
        Role::Scheduler => "M0-7v9M-3.5-1.5L0 2l3.5-3.5M-6.5 2v4.5h13V2",
        // Arrows in both directions.
        Role::KubeProxy => "M-7-3H7L3.5-6.5M7 3H-7l3.5 3.5",
        // Three wired boxes.
        Role::Cni | Role::CniController => "M-2-7h4v4h-4zM-7 3h4v4h-4zM3 3h4v4H3zM0-3v3M-5 3V0H5v3",
        // A signpost.
        Role::Dns => "M-6-5H4l3 3-3 3H-6zM-1-7.5V-5M-1 1v6.5",
        // A dial.
        Role::Metrics => "M-6 5A7 7 0 1 1 6 5zM0 2l3-4",
        // A lattice.
        Role::Mesh => "M-6-6H6V6H-6zL6 6M6-6L-6 6",
        // A pulse.
        Role::Monitoring => "M-7.5 0h3.5l2.5-6 3 12 2.5-6h3.5",
        // A paper plane.
        Role::Delivery => "M7-7L-7-1l5.5 2.5L1 7zL-1.5 1.5",
        // Arrows that point apart.
        Role::Autoscaling => "M1.5-6.5h5v5M6.5-6.5l-13 13M-6.5 1.5v5h5",
        // Sliders.
        Role::Management => "M-7-4.5H7M-7 0H7M-7 4.5H7M-3-6.5v4M3-2v4M-1 2.5v4",
        // A plug.
        Role::AddOn => "M-2.5-7v3.5M2.5-7v3.5M-5-3.5H5V-1A5 5 0 0 1-5-1zM0 4v3.5",
        Role::Etcd => outline(Symbol::Database),
        Role::CloudControllerManager => outline(Symbol::Outside),
        Role::Storage => outline(Symbol::Volume),
        Role::Ingress => outline(Symbol::Entry),
        Role::LoadBalancer => outline(Symbol::Service),
        Role::Logging => outline(Symbol::Config),
        Role::Security => outline(Symbol::Guard),
    }
}
