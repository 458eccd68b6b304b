//! A menu of the top bar: a disclosure, so Tab walks through it and every item keeps its own role.

use gloo_events::{EventListener, EventListenerOptions};
use wasm_bindgen::JsCast;
use web_sys::{Element, EventTarget, Node};
use yew::prelude::*;

use crate::ui::icons::{Glyph, icon};
use crate::ui::shell::document::element;
use crate::ui::widgets::focus::focus;

/// Properties of [`Menu`].
#[derive(Clone, PartialEq, Properties)]
pub struct MenuProps {
    /// Its id, and one of its classes. The button that opens it has this id with `-open` behind it.
    pub id: &'static str,
    /// The icon of that button.
    pub glyph: Glyph,
    /// Its name.
    pub label: AttrValue,
    /// The items. A button or a link closes the menu, unless it is within an element of the class `keeps-menu`.
    pub children: Html,
}

/// The button and its items. Escape, a choice, and a click or the focus elsewhere close it.
#[component]
pub fn Menu(props: &MenuProps) -> Html {
    let id = props.id;
    use_effect_with(id, move |_| {
        let listeners = web_sys::window().map(|window| {
            // In the capture phase: Escape closes the menu alone, and the diagram cannot keep a click to itself.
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
            // It takes the focus of a click that a browser gives to no button.
            <div class="menu-panel" tabindex="-1" {onclick}>{ props.children.clone() }</div>
        </details>
    }
}

/// An item of a menu.
pub fn item(glyph: Glyph, label: &'static str, onclick: Callback<MouseEvent>) -> Html {
    html! { <button type="button" class="menu-item" {onclick}>{ icon(glyph) }{ label }</button> }
}

fn opener(id: &str) -> String {
    format!("{id}-open")
}

fn opened(id: &str) -> Option<Element> {
    element(id).filter(|it| it.has_attribute("open"))
}

/// Closes the menu with the focus on its button, where a dialog that an item opens will give it back.
fn leave(id: &str) {
    focus(&opener(id));
    close_unless_within(id, None);
}

fn close_unless_within(id: &str, target: Option<EventTarget>) {
    let target = target.and_then(|it| it.dyn_into::<Node>().ok());
    if let Some(menu) = opened(id).filter(|it| !it.contains(target.as_ref())) {
        // Only the browser opens it: nothing is drawn anew for that.
        let _ = menu.remove_attribute("open");
    }
}
