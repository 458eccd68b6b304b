//! An accessible tree for a scene that is painted on a canvas: its areas and their unhealthy parts.
//!
//! The tree is visible only while it has the focus.

use porthole_base::i18n::Lang;
use porthole_base::text;
use porthole_export::svg::labels::label;
use porthole_layout::scene::{Content, Health, Part, Scene};
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement};
use yew::prelude::*;

/// The table view lists the rest.
const MAX_ROWS: usize = 200;

/// The tree. Enter, Space or a click on a row calls `on_pick`.
pub(crate) fn mirror(scene: &Scene, lang: Lang, active: usize, on_pick: &Callback<usize>) -> Html {
    let rows: Vec<(usize, u8)> = rows(scene);
    let entry = rows.iter().map(|(at, _)| *at).find(|at| *at == active).or(rows.first().map(|(at, _)| *at));
    let row = |(at, level): &(usize, u8)| {
        let at = *at;
        let Some(part) = scene.parts.get(at) else { return Html::default() };
        let pick = on_pick.clone();
        let on_key = on_pick.clone();
        html! {
            <li key={at} role="treeitem" aria-level={level.to_string()} aria-selected={(at == active).to_string()} class={(*level > 1).then_some("is-inner")}
                tabindex={if entry == Some(at) { "0" } else { "-1" }}
                onclick={Callback::from(move |_: MouseEvent| pick.emit(at))}
                onkeydown={Callback::from(move |event: KeyboardEvent| keys(&event, &on_key, at))}>
                { label(scene, part, lang) }
            </li>
        }
    };
    html! {
        <ul class="dg-tree" role="tree" aria-label={text!("The diagram as a list of areas and their problems", "以列表呈现的图：各区域及其中不正常的部分").get(lang)}>
            { for rows.iter().map(row) }
        </ul>
    }
}

fn rows(scene: &Scene) -> Vec<(usize, u8)> {
    let group = |part: &Part| matches!(part.content, Content::Band(_) | Content::Lane { .. });
    let focusable = scene.parts.iter().enumerate().filter(|(_, part)| part.focusable);
    let wanted = focusable.filter(|(_, part)| group(part) || part.health >= Health::Look);
    wanted.map(|(at, part)| (at, if part.parent.is_some() { 2 } else { 1 })).take(MAX_ROWS).collect()
}

fn keys(event: &KeyboardEvent, on_pick: &Callback<usize>, at: usize) {
    let here = event.current_target().and_then(|it| it.dyn_into::<Element>().ok());
    let to = match event.key().as_str() {
        "Enter" | " " => {
            on_pick.emit(at);
            None
        }
        "ArrowDown" => here.and_then(|it| it.next_element_sibling()),
        "ArrowUp" => here.and_then(|it| it.previous_element_sibling()),
        "Home" => here.and_then(|it| it.parent_element()?.first_element_child()),
        "End" => here.and_then(|it| it.parent_element()?.last_element_child()),
        _ => return,
    };
    event.prevent_default();
    event.stop_propagation();
    if let Some(to) = to.and_then(|it| it.dyn_into::<HtmlElement>().ok()) {
        // This fails only if the row has been removed.
        let _ = to.focus();
    }
}
