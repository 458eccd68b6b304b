//! The SVG elements that the painters use.

use porthole_layout::geometry::Rect;

use crate::svg::decimal::tenths;
use crate::svg::tree::{Svg, svg};

/// Formats a coordinate as an attribute value.
pub fn n(value: f32) -> String {
    tenths(value)
}

/// A rounded rectangle.
pub fn rect(class: &'static str, at: Rect, radius: f32) -> Svg {
    let placed = Svg::element("rect").with("class", class).with("x", n(at.x)).with("y", n(at.y));
    placed.with("width", n(at.w)).with("height", n(at.h)).with("rx", n(radius))
}

/// A rectangle grown on all sides.
pub fn grown(at: Rect, by: f32) -> Rect {
    Rect { x: at.x - by, y: at.y - by, w: at.w + 2.0 * by, h: at.h + 2.0 * by }
}

/// Left-aligned text with its baseline at `y`. The trailing space is not drawn, but separates words in the card's text content.
pub fn text(class: &'static str, x: f32, y: f32, words: String) -> Svg {
    text_element(class, x, y, words + " ")
}

/// Right-aligned text that ends at `x`.
pub(crate) fn text_to(class: &'static str, x: f32, y: f32, words: String) -> Svg {
    text(class, x, y, words).with("text-anchor", "end")
}

/// Text centred on `x`.
pub fn text_at(class: &'static str, x: f32, y: f32, words: String) -> Svg {
    text_element(class, x, y, words).with("text-anchor", "middle")
}

fn text_element(class: &'static str, x: f32, y: f32, words: String) -> Svg {
    Svg::element("text").with("class", class).with("x", n(x)).with("y", n(y)).around(Svg::Text(words))
}

pub fn path(class: &'static str, d: impl Into<String>) -> Svg {
    Svg::element("path").with("class", class).with("d", d)
}

pub fn circle(class: &'static str, x: f32, y: f32, r: f32) -> Svg {
    Svg::element("circle").with("class", class).with("cx", n(x)).with("cy", n(y)).with("r", n(r))
}

/// The fill pattern for missing parts. The style sheet refers to it by id.
pub fn hatch() -> Svg {
    let tile = Svg::element("pattern").with("id", "dg-hatch").with("width", "7").with("height", "7");
    let pattern = tile.with("patternUnits", "userSpaceOnUse").with("patternTransform", "rotate(45)");
    Svg::element("defs").around(pattern.around(svg![path("dg-hatch-ground", "M0 0h7v7h-7z"), path("dg-hatch", "M0 0v7")]))
}
