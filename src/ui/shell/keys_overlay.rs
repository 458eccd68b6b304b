//! The keyboard shortcuts dialog.

use yew::prelude::*;

use crate::ui::context::App;
use crate::ui::shell::key_strings;
use crate::ui::widgets::modal::modal;

pub(crate) fn keys_overlay(app: &App) -> Html {
    let content = html! {
        <dl class="keys">
            { for key_strings::KEYS.iter().map(|(key, what)| html! {
                <div><dt>{ for key.split("  ").map(|key| html! { <kbd>{ key }</kbd> }) }</dt><dd>{ app.t(*what) }</dd></div>
            }) }
        </dl>
    };
    modal(app, "keys", key_strings::HEADING, content)
}
