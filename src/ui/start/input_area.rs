//! The input area: a text field and a file picker.

use wasm_bindgen::JsCast;
use web_sys::{ClipboardEvent, HtmlInputElement, HtmlTextAreaElement};
use yew::prelude::*;

use crate::ui::context::App;
use crate::ui::icons::{Glyph, icon};
use crate::ui::start::files::{named_files, take_files};
use crate::ui::start::paste::{take_paste, take_text};
use crate::ui::start::strings as start;
use crate::ui::state::msg::Msg;

#[derive(Clone, PartialEq, Properties)]
pub(crate) struct InputAreaProps {
    pub app: App,
}

/// The field with its buttons. A paste into the empty field is analysed at once. Typed text outlasts the dialog.
#[component]
pub(crate) fn InputArea(props: &InputAreaProps) -> Html {
    let app = &props.app;
    let text = app.state.typed.clone();
    let file_input = use_node_ref();
    let on_input = {
        let app = app.clone();
        Callback::from(move |event: InputEvent| {
            if let Some(field) = event.target_dyn_into::<HtmlTextAreaElement>() {
                app.send(Msg::Typed(field.value().into()));
            }
        })
    };
    let on_paste = {
        let (app, text) = (app.clone(), text.clone());
        Callback::from(move |event: Event| {
            if let Some(event) = event.dyn_ref::<ClipboardEvent>().filter(|_| text.trim().is_empty()) {
                take_paste(&app, event);
            }
        })
    };
    let on_read = {
        let (app, text) = (app.clone(), text.clone());
        Callback::from(move |_: MouseEvent| {
            app.send(Msg::Typed("".into()));
            take_text(&app, &text);
        })
    };
    let on_choose = {
        let file_input = file_input.clone();
        Callback::from(move |_: MouseEvent| {
            if let Some(input) = file_input.cast::<HtmlInputElement>() {
                input.click();
            }
        })
    };
    let on_files = {
        let app = app.clone();
        Callback::from(move |event: Event| {
            if let Some(input) = event.target_dyn_into::<HtmlInputElement>() {
                take_files(&app, named_files(input.files()));
                input.set_value("");
            }
        })
    };
    html! {
        <div class="input-area">
            <textarea class="input-field" aria-label={app.t(start::FIELD)} placeholder={app.t(start::PLACEHOLDER)} value={AttrValue::from(text.clone())}
                spellcheck="false" autocomplete="off" autocapitalize="off" oninput={on_input} onpaste={on_paste} />
            <div class="input-actions">
                <button type="button" class="button is-primary" disabled={text.trim().is_empty()} onclick={on_read}>{ app.t(start::READ) }</button>
                <button type="button" class="button" onclick={on_choose}>{ icon(Glyph::Text) }{ app.t(start::CHOOSE) }</button>
                <span class="soft">{ app.t(start::DROP_HINT) }</span>
                <input ref={file_input} class="sr-only" type="file" multiple=true tabindex="-1" aria-hidden="true" onchange={on_files} />
            </div>
        </div>
    }
}
