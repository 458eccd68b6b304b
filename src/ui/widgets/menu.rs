//! A menu of the top bar or the stage bar: a disclosure, so Tab walks through it and every item keeps its own role.

use gloo_events::{EventListener, EventListenerOptions};
use wasm_bindgen::JsCast;
use web_sys::{Element, EventTarget, Node};
use yew::prelude::*;

use crate::ui::icons::{Glyph, icon};
use crate::ui::widgets::dom::element;
use crate::ui::widgets::focus::focus;

#[derive(Clone, PartialEq, Properties)]
pub(crate) struct MenuProps {
    /// The menu's id, also used as a CSS class. Its button has the id `<id>-open`.
    pub id: &'static str,
    /// The icon of the button.
    pub glyph: Glyph,
    /// The label of the button.
    pub label: AttrValue,
    /// The items. A button or a link closes the menu, unless it is within an element of the class `keeps-menu`.
    pub children: Html,
}

/// The button and its items. It closes on Escape, on a choice, and on a click or focus elsewhere.
#[component]
pub(crate) fn Menu(props: &MenuProps) -> Html {
    let id = props.id;
    use_effect_with(id, move |_| {
        let listeners = web_sys::window().map(|window| {
            // Use the capture phase, so that Escape closes only the menu and the diagram cannot swallow a click.
            let escape = EventListener::new_with_options(&window, "keydown", EventListenerOptions::run_in_capture_phase(), move |event| {
                if event.dyn_ref::<KeyboardEvent>().is_some_and(|it| it.key() == "Escape") && opened(id).is_some() {
                    event.stop_propagation();
                    leave(id);
                }
            });
            let elsewhere = ["pointerdown", "focusin"].map(|name| {
                EventListener::new_with_options(&window, name, EventListenerOptions::run_in_capture_phase(), move |event| {
                    close_unless_within(id, event.target());
                })
            });
            (escape, elsewhere)
        });
        move || drop(listeners)
    });
    let onclick = Callback::from(move |event: MouseEvent| {
        let target = event.target().and_then(|it| it.dyn_into::<Element>().ok());
        let within = |selector: &str| target.as_ref().is_some_and(|it| matches!(it.closest(selector), Ok(Some(_))));
        if within("button, a") && !within(".keeps-menu") {
            leave(id);
        }
    });
    html! {
        <details {id} class={classes!("menu", id)}>
            <summary id={opener(id)} class="button is-quiet" title={props.label.clone()}>
                { icon(props.glyph) }<span class="label">{ props.label.clone() }</span>{ icon(Glyph::Down) }
            </summary>
            // Some browsers do not focus a clicked button, so the panel takes the focus instead.
            <div class="menu-panel" tabindex="-1" {onclick}>{ props.children.clone() }</div>
        </details>
    }
}

pub(crate) fn item(glyph: Glyph, label: &'static str, onclick: Callback<MouseEvent>) -> Html {
    html! { <button type="button" class="menu-item" {onclick}>{ icon(glyph) }{ label }</button> }
}

fn opener(id: &str) -> String {
    format!("{id}-open")
}

fn opened(id: &str) -> Option<Element> {
    element(id).filter(|it| it.has_attribute("open"))
}

/// Closes the menu and focuses its button, so that a dialog opened by an item returns the focus there.
fn leave(id: &str) {
    focus(&opener(id));
    close_unless_within(id, None);
}

fn close_unless_within(id: &str, target: Option<EventTarget>) {
    let target = target.and_then(|it| it.dyn_into::<Node>().ok());
    if let Some(menu) = opened(id).filter(|it| !it.contains(target.as_ref())) {
        // The browser owns the `open` attribute, so no render is needed.
        let _ = menu.remove_attribute("open");
    }
}
