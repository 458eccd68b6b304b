//! The diagram without a camera and without controls, scaled to its parent.

use porthole_base::i18n::Lang;
use porthole_base::text;
use porthole_export::picture::changes::Marks;
use porthole_export::svg::decimal::tenths;
use porthole_export::svg::edge::edge_in;
use porthole_export::svg::labels::label;
use porthole_export::svg::parts::{content, part_classes};
use porthole_export::svg::shapes::hatch;
use porthole_export::svg::tree::Svg;
use porthole_layout::scene::{Edge, Part, Scene};
use porthole_model::part::PartId;
use yew::{Callback, Html, KeyboardEvent, MouseEvent, classes, html};

use crate::ui::diagram::badge;
use crate::ui::diagram::nodes::nodes;

const HIDDEN: &str = "is-hidden";

/// Makes the parts of a still diagram selectable.
pub(crate) struct Selection {
    pub selected: Option<PartId>,
    /// The part that a click selects; `None` if the clicked one is not selectable.
    pub target: fn(&PartId) -> Option<PartId>,
    pub on_select: Callback<Option<PartId>>,
}

/// Paints a scene. `class_of` adds a CSS class to each part, and parts that are `is-hidden` are omitted with their edges.
pub(crate) fn still(scene: &Scene, lang: Lang, marks: &Marks, class_of: &dyn Fn(&Part) -> &'static str) -> Html {
    still_with(scene, lang, marks, class_of, content, None)
}

/// Like [`still`], with another painter for the content of the parts, and optionally with selectable parts.
pub(crate) fn still_with(
    scene: &Scene,
    lang: Lang,
    marks: &Marks,
    class_of: &dyn Fn(&Part) -> &'static str,
    content: fn(&Scene, &Part, Lang) -> Svg,
    selection: Option<&Selection>,
) -> Html {
    let shown: Vec<(&Part, &'static str)> = scene.parts.iter().map(|it| (it, class_of(it))).filter(|(_, class)| *class != HIDDEN).collect();
    let draw = |(part, own): &(&Part, &'static str)| {
        let class = classes!(part_classes(part), *own);
        if let Some(selection) = selection.filter(|_| part.focusable)
            && let Some(target) = (selection.target)(&part.id)
        {
            let is_selected = selection.selected.as_ref() == Some(&target);
            let select = selection.on_select.reform(move |()| (!is_selected).then(|| target.clone()));
            let onclick = select.reform(|_: MouseEvent| ());
            let onkeydown = select.filter_reform(|event: KeyboardEvent| (event.key() == "Enter").then_some(()));
            return html! {
                <g {class} role="button" tabindex="0" aria-pressed={is_selected.to_string()} {onclick} onkeydown={move |event| { onkeydown.emit(event); }}>
                    <title>{ label(scene, part, lang) }</title>{ nodes(content(scene, part, lang)) }
                </g>
            };
        }
        html! { <g {class}>if part.focusable { <title>{ label(scene, part, lang) }</title> }{ nodes(content(scene, part, lang)) }</g> }
    };
    let is_shown = |id: &PartId| shown.iter().any(|(it, _)| it.id == *id);
    let edges = scene.edges.iter().filter(|it: &&Edge| is_shown(&it.from) && is_shown(&it.to));
    let view = format!("0 0 {} {}", tenths(scene.size.w), tenths(scene.size.h));
    html! {
        <svg class="dg-still dg-words" viewBox={view} role={if selection.is_some() { "group" } else { "img" }} aria-label={text!("Cluster diagram", "集群图").get(lang)}>
            { nodes(hatch()) }
            { for shown.iter().filter(|(it, _)| it.is_ground()).map(draw) }
            { for edges.map(|it| nodes(edge_in(scene, it, "", lang))) }
            { for shown.iter().filter(|(it, _)| !it.is_ground()).map(draw) }
            { for shown.iter().filter_map(|(part, _)| Some(badge::mark(part, &marks.mark_of(part)?, lang))) }
        </svg>
    }
}
