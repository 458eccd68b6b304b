//! The painters as functions that return Yew's nodes.
#![deprecated(note = "draw the whole scene with `ui::diagram::still`")]

pub use crate::export::svg::parts::{health_class, presence_class};

/// Wraps painters of one module of `export::svg`.
macro_rules! as_html {
    ($module:ident: $($name:ident($($argument:ident: $type:ty),*)),+) => {
        $(pub fn $name($($argument: $type),*) -> yew::Html {
            crate::export::svg::$module::$name($($argument),*).into()
        })+
    };
}

use crate::base::i18n::Lang;
use crate::layout::geometry::Rect;
use crate::layout::scene::{Cells, Drawn, Edge, Health, Part, Scene};

as_html!(parts: content(scene: &Scene, part: &Part, lang: Lang));

pub mod card {
    use super::{Lang, Part};
    as_html!(card: card(part: &Part, lang: Lang));
}

pub mod change {
    pub use crate::ui::diagram::badge::mark;
}

pub mod edge {
    use super::{Edge, Lang, Scene};

    /// Paints an edge with its label, as in a scene that is not fitted to its room.
    pub fn edge(edge: &Edge, emphasis: &'static str, lang: Lang) -> yew::Html {
        crate::export::svg::edge::edge_in(&Scene::default(), edge, emphasis, lang).into()
    }
}

pub mod gauge {
    use super::{Lang, Part, Scene};
    as_html!(gauge: gauge(scene: &Scene, part: &Part, counts: (u32, u32, u32), lang: Lang));
}

pub mod group {
    use super::{Lang, Part};
    as_html!(group: group(part: &Part, lang: Lang), section(part: &Part, lang: Lang));
}

pub mod head {
    use super::{Lang, Part};
    as_html!(head: client(part: &Part, lang: Lang), endpoint(part: &Part, lang: Lang), note(part: &Part, lang: Lang));
}

pub mod icon {
    use super::{Drawn, Health};
    as_html!(icon: state(health: Health, presence: Drawn, x: f32, y: f32), inferred(x: f32, y: f32), restarts(x: f32, y: f32));
}

pub mod svg {
    use yew::AttrValue;

    use super::Rect;
    pub use crate::export::svg::shapes::grown;

    as_html!(shapes:
        rect(class: &'static str, at: Rect, radius: f32),
        text(class: &'static str, x: f32, y: f32, words: String),
        text_to(class: &'static str, x: f32, y: f32, words: String),
        text_at(class: &'static str, x: f32, y: f32, words: String),
        circle(class: &'static str, x: f32, y: f32, r: f32),
        hatch()
    );

    pub fn n(value: f32) -> AttrValue {
        crate::export::svg::shapes::n(value).into()
    }

    pub fn path(class: &'static str, d: impl Into<AttrValue>) -> yew::Html {
        crate::export::svg::shapes::path(class, d.into().to_string()).into()
    }
}

pub mod tile {
    use super::{Cells, Lang, Part};
    as_html!(tile: tile(part: &Part, lang: Lang), cells(cells: &Cells), meter(part: &Part, permille: u32, lang: Lang));
}

pub mod timeline {
    use super::{Lang, Part};
    as_html!(timeline: lane(part: &Part, lang: Lang), mark(part: &Part), tick(part: &Part, lang: Lang));
}
