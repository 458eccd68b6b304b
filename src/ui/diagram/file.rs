//! Serialises a scene as a standalone SVG document, using the same painters as the page.

use yew::virtual_dom::VNode;
use yew::{Html, classes, html};

use crate::base::i18n::Lang;
use crate::export::xml::xml;
use crate::layout::scene::Scene;
use crate::ui::diagram::decimal::tenths;
use crate::ui::diagram::labels::label;
use crate::ui::diagram::paint;
use crate::ui::diagram::paint::svg::hatch;
use crate::ui::diagram::picture::{is_ground, shape_class};

/// The SVG document. `view` is its `viewBox` (empty for the whole scene), and `style` is the CSS to embed.
pub fn svg(scene: &Scene, view: &str, style: &str, lang: Lang) -> String {
    let whole = format!("0 0 {} {}", tenths(scene.size.w), tenths(scene.size.h));
    let view = if view.is_empty() { &whole } else { view };
    let mut sides = view.split(' ').skip(2);
    let size = format!("width=\"{}\" height=\"{}\"", xml(sides.next().unwrap_or("1")), xml(sides.next().unwrap_or("1")));
    let mut out = format!("<svg xmlns=\"http://www.w3.org/2000/svg\" viewBox=\"{}\" {size} lang=\"{}\">", xml(view), lang.tag());
    // SVG that is shown inside the page uses the page's style sheet.
    if !style.is_empty() {
        out += &format!("<style>{}</style>", xml(style));
    }
    write(&mut out, &scene_elements(scene, view, lang));
    out + "</svg>\n"
}

/// The scene as non-interactive elements, on a background that covers the `viewBox` given in `view`.
pub fn scene_elements(scene: &Scene, view: &str, lang: Lang) -> Html {
    let parts = |ground: bool| {
        let these = scene.parts.iter().filter(move |it| is_ground(it.shape) == ground);
        these.map(move |part| {
            let class =
                classes!("dg-part", shape_class(part.shape), paint::health_class(part.health), paint::presence_class(part.presence));
            let tooltip = part.focusable.then(|| label(scene, part, lang));
            html! { <g {class}>if let Some(tooltip) = tooltip { <title>{ tooltip }</title> }{ paint::content(scene, part, lang) }</g> }
        })
    };
    html! {
        <>
            { hatch() }
            { ground(view) }
            <g class="dg-canvas dg-words">
                { for parts(true) }
                { for scene.edges.iter().map(|edge| paint::edge::edge_in(scene, edge, "", lang)) }
                { for parts(false) }
            </g>
        </>
    }
}

fn ground(view: &str) -> Html {
    let mut side = view.split(' ').map(str::to_owned);
    let mut next = || side.next().unwrap_or_default();
    let (x, y, width, height) = (next(), next(), next(), next());
    html! { <rect class="dg-sheet" {x} {y} {width} {height} /> }
}

/// Serialises elements, attributes and text, which is all that the painters produce.
fn write(out: &mut String, node: &VNode) {
    match node {
        VNode::VTag(tag) => {
            out.push('<');
            *out += tag.tag();
            for (name, value) in tag.attributes.iter() {
                *out += &format!(" {name}=\"{}\"", xml(value));
            }
            out.push('>');
            if let Some(children) = tag.children() {
                write(out, children);
            }
            *out += "</";
            *out += tag.tag();
            out.push('>');
        }
        VNode::VText(text) => *out += &xml(&text.text),
        VNode::VList(list) => list.iter().for_each(|it| write(out, it)),
        _ => {}
    }
}
