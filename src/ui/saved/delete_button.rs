//! A button that asks before it deletes stored data.

use porthole_base::i18n::Text;
use web_sys::HtmlElement;
use yew::prelude::*;

use crate::ui::context::App;
use crate::ui::saved::effects::{SavedAction, act};
use crate::ui::saved::strings;
use crate::ui::shell::notice_strings::CANCEL;
use crate::ui::widgets::focus::focus;
use crate::ui::widgets::modal;

#[derive(Properties, PartialEq)]
pub(super) struct Props {
    pub app: App,
    /// The accessible name of the button.
    pub name: AttrValue,
    pub question: Text,
    pub action: SavedAction,
    /// The content of the button.
    pub children: Html,
}

#[component]
pub(super) fn DeleteButton(Props { app, name, question, action, children }: &Props) -> Html {
    let is_asking = use_state(|| false);
    let (button, cancel) = (use_node_ref(), use_node_ref());
    let focused = cancel.clone();
    use_effect_with(*is_asking, move |_| focus_node(&focused));
    let on_ask = {
        let is_asking = is_asking.clone();
        Callback::from(move |_: MouseEvent| is_asking.set(true))
    };
    let on_cancel = {
        let (is_asking, button) = (is_asking.clone(), button.clone());
        Callback::from(move |_: MouseEvent| {
            focus_node(&button);
            is_asking.set(false);
        })
    };
    let on_confirm = {
        let (is_asking, app, action) = (is_asking.clone(), app.clone(), action.clone());
        Callback::from(move |event: MouseEvent| {
            // The dialog moves when the question appears, so the second click of a double click can land here.
            if event.detail() > 1 {
                return;
            }
            focus(modal::ID);
            is_asking.set(false);
            act(&app, action.clone());
        })
    };
    html! {
        <>
            <button ref={button} type="button" class="button" aria-label={name} aria-expanded={is_asking.to_string()} onclick={on_ask}>
                { children.clone() }
            </button>
            if *is_asking {
                <div class="delete-question" role="group" aria-label={app.t(*question)}>
                    <p>{ app.t(*question) }</p>
                    <button type="button" class="button is-danger" onclick={on_confirm}>{ app.t(strings::DELETE_PERMANENTLY) }</button>
                    <button ref={cancel} type="button" class="button" onclick={on_cancel}>{ app.t(CANCEL) }</button>
                </div>
            }
        </>
    }
}

fn focus_node(node: &NodeRef) {
    if let Some(element) = node.cast::<HtmlElement>() {
        let _ = element.focus();
    }
}
