//! A virtualised view of one source: only the visible lines are fetched and rendered.

use std::ops::Range;

use web_sys::HtmlElement;
use yew::prelude::*;

use crate::ui::context::App;
use crate::ui::context::fetch_lines::want_lines;
use crate::ui::sources::strings as sources;
use crate::ui::state::Place;

/// Height of a line, as in `sources.css`.
const ROW_HEIGHT: i32 = 20;
/// Number of extra lines rendered above and below the visible ones.
const OVERSCAN: u32 = 20;
/// Browsers limit an element's height to some tens of millions of pixels, so longer sources are split into pages.
const PAGE_LINES: u32 = 500_000;

/// In a passage with more lines than this, only the first is fully marked.
const MAX_MARKED_LINES: u32 = 6;

#[derive(Clone, PartialEq, Properties)]
pub(crate) struct TextViewerProps {
    pub app: App,
    /// The source and the lines to mark.
    pub place: Place,
    /// Number of lines in the source.
    pub lines: u32,
}

#[component]
pub(crate) fn TextViewer(props: &TextViewerProps) -> Html {
    let app = &props.app;
    let node = use_node_ref();
    // The current page, and its rows to render.
    let viewport = use_state_eq(|| (0_u32, 0..60_u32));
    let Place { source, lines: marked, asked } = props.place;
    use_effect_with((asked, source, marked), {
        let (node, viewport) = (node.clone(), viewport.clone());
        move |_| {
            let first = marked.map_or(0, |(first, _)| first.saturating_sub(1));
            let Some(element) = node.cast::<HtmlElement>() else { return };
            let middle = element.client_height() / 3;
            element.set_scroll_top(i32::try_from(first % PAGE_LINES).unwrap_or(0) * ROW_HEIGHT - middle);
            viewport.set((first / PAGE_LINES, visible_rows(&element)));
        }
    });
    let on_scroll = {
        let (node, viewport) = (node.clone(), viewport.clone());
        Callback::from(move |_: Event| {
            if let Some(element) = node.cast::<HtmlElement>() {
                viewport.set((viewport.0, visible_rows(&element)));
            }
        })
    };
    let turn = |to: u32| {
        let (node, viewport) = (node.clone(), viewport.clone());
        Callback::from(move |_: MouseEvent| {
            if let Some(element) = node.cast::<HtmlElement>() {
                element.set_scroll_top(0);
                viewport.set((to, visible_rows(&element)));
            }
        })
    };
    let (page, ref seen) = *viewport;
    let start = page * PAGE_LINES;
    let rows = props.lines.saturating_sub(start).min(PAGE_LINES);
    let (from, to) = (seen.start.min(rows), seen.end.min(rows));
    want_lines(app, source, start + from + 1, start + to + 1);
    let mark = |line: u32| mark_class(marked, line);
    let row = |line: u32| {
        let text = app.state.lines.get(source, line).map(|text| AttrValue::from(text.to_string()));
        html! {
            <div key={line} class={classes!("text-row", mark(line))}>
                <span class="text-number">{ line }</span><span>{ text }</span>
            </div>
        }
    };
    html! {
        <div class="text-viewer">
            if page > 0 { <button type="button" class="button" onclick={turn(page - 1)}>{ app.t(sources::EARLIER) }</button> }
            <div ref={node.clone()} class="text-scroll" tabindex="0" role="region" aria-label={app.t(sources::LINES)} onscroll={on_scroll}>
                <div class="text-sheet" style={format!("height: {}px", i64::from(rows) * i64::from(ROW_HEIGHT))}>
                    <div class="text-rows" style={format!("top: {}px", i64::from(from) * i64::from(ROW_HEIGHT))}>{ for (start + from + 1..=start + to).map(row) }</div>
                </div>
            </div>
            if start + rows < props.lines { <button type="button" class="button" onclick={turn(page + 1)}>{ app.t(sources::LATER) }</button> }
        </div>
    }
}

/// The CSS class of a line. A short passage is fully marked, while a long one has its first line marked and a bar beside the rest.
fn mark_class(marked: Option<(u32, u32)>, line: u32) -> Option<&'static str> {
    let (first, last) = marked?;
    if !(first..=last).contains(&line) {
        return None;
    }
    Some(if line == first || last - first < MAX_MARKED_LINES { "is-marked" } else { "is-ranged" })
}

/// The visible rows plus a margin, rounded to steps so that a small scroll does not render again.
fn visible_rows(element: &HtmlElement) -> Range<u32> {
    let row = |pixels: i32| u32::try_from(pixels / ROW_HEIGHT).unwrap_or(0);
    let top = row(element.scroll_top());
    let from = top.saturating_sub(OVERSCAN) / OVERSCAN * OVERSCAN;
    let to = (top + row(element.client_height()) + 2 * OVERSCAN) / OVERSCAN * OVERSCAN;
    from..to
}
