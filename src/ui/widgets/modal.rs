//! A modal dialog.

use porthole_base::i18n::Text;
use yew::prelude::*;

use crate::ui::context::App;
use crate::ui::icons::{Glyph, icon};
use crate::ui::shell::strings as page;
use crate::ui::state::msg::Msg;

/// The id of the dialog element.
pub(crate) const ID: &str = "modal";

/// The dialog, which Esc or a click outside closes. `key` distinguishes one dialog from another.
pub(crate) fn modal(app: &App, key: &'static str, title: Text, content: Html) -> Html {
    let title = app.t(title);
    let close = app.on(Msg::Overlay(None));
    html! {
        <div {key} class="modal-shade" onclick={close.clone()}>
            <div id={ID} class="modal" role="dialog" aria-modal="true" aria-label={title} tabindex="-1"
                onclick={Callback::from(|event: MouseEvent| event.stop_propagation())}>
                <div class="modal-header">
                    <h2>{ title }</h2>
                    <button type="button" class="icon-button" onclick={close} aria-label={app.t(page::CLOSE)} title={app.t(page::CLOSE)}>{ icon(Glyph::Close) }</button>
                </div>
                { content }
            </div>
        </div>
    }
}
