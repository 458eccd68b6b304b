//! The SVG content of a scene. It does not depend on the camera, so panning and zooming do not render it again.

use porthole_base::i18n::Lang;
use porthole_explain::purpose::purpose;
use porthole_export::picture::locate::Located;
use porthole_export::svg::edge::edge_in;
use porthole_export::svg::labels::label;
use porthole_export::svg::parts::{content, part_classes};
use porthole_export::svg::shapes::{grown, rect};
use porthole_export::svg::tree::Svg;
use porthole_layout::diagram::arrivals::is_arrival;
use porthole_layout::diagram::connections;
use porthole_layout::geometry::Rect;
use porthole_layout::scene::{Content, Edge, Format, Part};
use yew::prelude::*;

use crate::ui::diagram::badge;
use crate::ui::diagram::emphasis::Emphasis;
use crate::ui::diagram::nodes::nodes;
use crate::ui::diagram::path::{ends_of, lines, touched};
use crate::ui::diagram::sheet::Sheet;
use crate::ui::route::part_word;

#[derive(Properties, PartialEq)]
pub(crate) struct PictureProps {
    pub scene: Sheet,
    pub lang: Lang,
    /// The selected part or square.
    pub selected: Option<Located>,
    pub emphasis: Emphasis,
    /// Index of the edge that is under the pointer, or else selected.
    pub line: Option<usize>,
    /// Index of the part that is in the tab order.
    pub active: usize,
    /// Called with the index of a clicked part.
    pub on_pick: Callback<(usize, MouseEvent)>,
    /// Called with the index of a part that receives the focus.
    pub on_focus: Callback<usize>,
}

const PART_ID: &str = "diagram-part-";

/// The id of a part's element.
pub(crate) fn element_id(index: usize) -> String {
    format!("{PART_ID}{index}")
}

/// The index of the part whose element has this id.
pub(super) fn part_index(id: &str) -> Option<usize> {
    id.strip_prefix(PART_ID)?.parse().ok()
}

/// Edges and parts as SVG.
#[component]
pub(crate) fn Picture(props: &PictureProps) -> Html {
    let hovered = use_state(|| None::<usize>);
    let simulated = props.emphasis.marks.applied_to(&props.scene);
    let scene = simulated.as_ref().unwrap_or(&props.scene);
    let selected_card = props
        .selected
        .map(|it| it.part)
        .filter(|at| scene.parts.get(*at).is_some_and(|it| it.face().is_some_and(|face| face.format == Format::Card)));
    let touches =
        selected_card.filter(|_| !props.emphasis.searched && simulated.is_none()).map(|at| (touched(scene, at), lines(scene, at)));
    // A card without arrows has no neighbours to bring out.
    let touches = touches.filter(|(_, lines)| !lines.is_empty());
    // A what-if changes who can connect, and a search has its own highlights.
    let component = props.selected.filter(|it| it.cell.is_none() && !props.emphasis.searched && simulated.is_none() && scene.is_fitted());
    let overlay = use_memo((props.scene.clone(), component), |(scene, component)| {
        component.and_then(|it| scene.parts.get(it.part)).map_or_default(|part| connections::draw(scene, part))
    });
    let mut touches = touches.or_else(|| (!overlay.edges.is_empty()).then(|| (vec![false; scene.parts.len()], Vec::new())));
    if let Some((parts, _)) = &mut touches {
        for (is_touched, is_end) in parts.iter_mut().zip(ends_of(scene, &overlay.edges)) {
            *is_touched |= is_end;
        }
    }
    let lifted = touches.as_ref().map_or_else(|| props.emphasis.lifted(scene), |(parts, _)| parts.clone());
    // Highlight the path of the hovered part, or else of the selected one.
    let path = hovered
        .filter(|at| scene.parts.get(*at).is_some_and(|part| !part.is_band()))
        .or(props.selected.map(|it| it.part))
        .filter(|_| overlay.edges.is_empty())
        .map_or_else(Vec::new, |part| lines(scene, part));
    let edge_class = |at: usize, edge: &Edge| {
        if path.contains(&at) || props.line == Some(at) {
            "is-near"
        } else if lifted.is_empty() || touches.as_ref().map_or_else(|| props.emphasis.highlights_edge(edge), |(_, own)| own.contains(&at)) {
            ""
        } else {
            "is-dim"
        }
    };
    let draw = |i: usize, part: &Part| {
        let dim = lifted.get(i) == Some(&false);
        let located = props.selected.filter(|it| it.part == i);
        let selected = located.is_some();
        let class = classes!(
            part_classes(part),
            dim.then_some("is-dim"),
            (!dim && props.emphasis.lifts(&part.id)).then_some("is-lifted"),
            selected.then_some("is-selected"),
            props.emphasis.marks.is_off(part).then_some("is-off"),
            props.emphasis.marks.is_stuck(part).then_some("is-stuck"),
            is_arrival(part).then_some("is-arrival"),
        );
        let inner = content(scene, part, props.lang);
        let key = part_word(&part.id);
        if !part.focusable {
            return html! { <g {key} {class} aria-hidden="true">{ nodes(inner) }</g> };
        }
        let mut words = label(scene, part, props.lang);
        if let Some(mark) = props.emphasis.marks.mark_of(part) {
            words = format!("{words}, {}", mark.words.get(props.lang));
        }
        // Voice control users say the visible text, so the accessible name starts with it even if it is truncated.
        let written = written(&inner);
        let is_terse = part.is_tile()
            || part.is_card()
            || part.frame().is_some()
            || part.letter.is_some()
            || matches!(part.content, Content::Track(..) | Content::Moment(_));
        let name = if (scene.is_fitted() || matches!(part.content, Content::Mark(_))) && written.contains('…')
            || is_terse && !words.starts_with(written.trim())
        {
            format!("{}, {words}", written.trim())
        } else {
            words.clone()
        };
        let description = purpose(&part.id, part.component()).map(|it| it.sentence.get(props.lang).to_owned());
        let (on_pick, on_focus) = (props.on_pick.clone(), props.on_focus.clone());
        let (enter, leave) = (hovered.clone(), hovered.clone());
        html! {
            <g {key} {class} id={element_id(i)} role="button" aria-label={name} aria-description={description} aria-pressed={if selected { "true" } else { "false" }}
                tabindex={if props.active == i { "0" } else { "-1" }}
                onclick={Callback::from(move |event: MouseEvent| { event.stop_propagation(); on_pick.emit((i, event)); })}
                onfocus={Callback::from(move |_: FocusEvent| on_focus.emit(i))}
                onpointerenter={Callback::from(move |_: PointerEvent| enter.set(Some(i)))}
                onpointerleave={Callback::from(move |_: PointerEvent| leave.set(None))}>
                // The other parts have the diagram's own tooltip.
                if part.is_ground() { <title>{ words }</title> }
                { nodes(inner) }
                { ring(part, located) }
            </g>
        }
    };
    let present = scene.parts.iter().enumerate().filter(|(_, it)| !props.emphasis.marks.is_ahead(it));
    let groups = present.clone().filter(|(_, it)| it.is_ground());
    let cards = present.filter(|(_, it)| !it.is_ground());
    html! {
        <>
            { for groups.map(|(i, part)| draw(i, part)) }
            <g key="edges" aria-hidden="true">{ for scene.edges.iter().enumerate().map(|(i, it)| nodes(edge_in(scene, it, edge_class(i, it), props.lang))) }</g>
            { for cards.map(|(i, part)| draw(i, part)) }
            // Screen readers get these from the inspector.
            <g key="connections" class="dg-connections" aria-hidden="true">
                { for overlay.edges.iter().map(|it| nodes(edge_in(scene, it, "", props.lang))) }
                { for overlay.parts.iter().map(|it| html! { <g class={part_classes(it)}>{ nodes(content(scene, it, props.lang)) }</g> }) }
            </g>
            // Marks are drawn last. Screen readers get them from the names of the parts.
            <g key="marks" class="dg-changes" aria-hidden="true">
                { for scene.parts.iter().filter_map(|part| Some(badge::mark(part, &props.emphasis.marks.mark_of(part)?, props.lang))) }
            </g>
        </>
    }
}

/// The text in painted elements.
fn written(svg: &Svg) -> String {
    match svg {
        Svg::Element { inside, .. } => written(inside),
        Svg::Text(text) => text.clone(),
        Svg::List(all) => all.iter().map(written).collect(),
    }
}

/// The selection ring, and a focus ring that the style sheet shows when needed.
fn ring(part: &Part, selected: Option<Located>) -> Html {
    let (radius, by) = match part.content {
        Content::Gauge(_) => (part.rect.h / 2.0 + 4.0, 4.0),
        Content::Chip(_) | Content::Band(_) | Content::Card(..) | Content::Track(..) | Content::Moment(_) => (10.0, 2.0),
        _ => (13.0, 4.0),
    };
    let at: Rect = grown(part.rect, by);
    let cell = selected.and_then(|it| it.cell).zip(part.cells.as_ref()).map(|(cell, cells)| grown(cells.rect(cell), 2.0));
    html! {
        <>
            if selected.is_some() {
                { nodes(rect("dg-selected", cell.unwrap_or(at), if cell.is_some() { 2.0 } else { radius })) }
            }
            { nodes(rect("dg-focus", at, radius)) }
        </>
    }
}
