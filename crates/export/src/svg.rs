//! Paints a [`Scene`] as SVG, for the page and for files. All colours come from the style sheet, by class.

mod band;
pub(crate) mod card;
mod cells;
pub mod chip;
pub mod decimal;
pub mod edge;
mod face;
pub(crate) mod frame;
pub(crate) mod gauge;
pub(crate) mod head;
pub(crate) mod icon;
pub mod labels;
mod names;
mod overview;
mod panel;
pub mod parts;
mod section;
pub mod shapes;
mod symbols;
pub(crate) mod timeline;
mod track;
pub mod tree;

use porthole_base::i18n::Lang;
use porthole_layout::scene::{Part, Scene};

use crate::svg::decimal::tenths;
use crate::svg::labels::label;
use crate::svg::parts::{content, part_classes};
use crate::svg::shapes::hatch;
use crate::svg::tree::{Svg, svg};

/// The diagram's style sheet. Its first rule defines the colours of the light theme.
const STYLE: &str = include_str!("svg/diagram.css");

/// The rules of the style sheet that a file needs, with the colours filled in. Most viewers outside a browser do not know variables.
pub(crate) fn light_style() -> String {
    let is_needed = |line: &&str| {
        line.starts_with('.') && line.contains(".dg-") && ![":hover", ":has(", "position:"].iter().any(|of_page| line.contains(of_page))
    };
    let mut style: String = STYLE.lines().filter(is_needed).collect::<Vec<_>>().join("\n");
    let colours = STYLE.lines().take_while(|it| *it != "}").filter_map(|it| it.trim().strip_suffix(';')?.split_once(": "));
    for (name, value) in colours {
        style = style.replace(&format!("var({name})"), value);
    }
    // What remains has a fallback: `var(--font, system-ui)`.
    let mut pieces = style.split("var(--");
    let first = pieces.next().unwrap_or_default().to_owned();
    first + &pieces.map(|it| it.split_once(", ").map_or(it, |(_, rest)| rest).replacen(')', "", 1)).collect::<String>()
}

/// The document. `view` is its `viewBox` (empty for the whole scene), and `style` is the CSS to embed.
pub fn document(scene: &Scene, view: &str, style: &str, lang: Lang) -> String {
    let whole = format!("0 0 {} {}", tenths(scene.size.w), tenths(scene.size.h));
    let view = if view.is_empty() { &whole } else { view };
    file(elements(scene, view, lang), view, style, lang)
}

/// A document with this content, `viewBox` and CSS.
pub(crate) fn file(content: Svg, view: &str, style: &str, lang: Lang) -> String {
    let side = |at: usize| view.split(' ').nth(at).unwrap_or("1");
    let root = Svg::element("svg").with("xmlns", "http://www.w3.org/2000/svg").with("viewBox", view);
    // SVG that is shown inside the page uses the page's style sheet. A line break in a text would be written as a visible symbol.
    let style = (!style.is_empty()).then(|| Svg::element("style").around(Svg::Text(style.replace('\n', " "))));
    let mut out = String::new();
    root.with("width", side(2)).with("height", side(3)).with("lang", lang.tag()).around(svg![style, content]).write(&mut out);
    out + "\n"
}

/// The scene on a background that covers the `viewBox` given in `view`.
pub fn elements(scene: &Scene, view: &str, lang: Lang) -> Svg {
    let part = |part: &Part| {
        let tooltip = part.focusable.then(|| Svg::element("title").around(Svg::Text(label(scene, part, lang))));
        Svg::group(svg![tooltip, content(scene, part, lang)]).with("class", part_classes(part))
    };
    let parts = |ground: bool| scene.parts.iter().filter(|it| it.is_ground() == ground).map(part).collect::<Svg>();
    let edges: Svg = scene.edges.iter().map(|it| edge::edge_in(scene, it, "", lang)).collect();
    let sides = ["x", "y", "width", "height"].into_iter().zip(view.split(' '));
    let ground = sides.fold(Svg::element("rect").with("class", "dg-sheet"), |rect, (name, value)| rect.with(name, value));
    svg![hatch(), ground, Svg::group(svg![parts(true), edges, parts(false)]).with("class", "dg-canvas dg-words")]
}
