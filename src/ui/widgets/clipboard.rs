//! Copies text to the clipboard, and confirms it or shows that it failed.

use std::rc::Rc;

use gloo_timers::callback::Timeout;
use js_sys::Promise;
use porthole_base::i18n::Text;
use porthole_base::text;
use wasm_bindgen::prelude::wasm_bindgen;
use wasm_bindgen_futures::{JsFuture, spawn_local};
use yew::prelude::*;

use crate::ui::context::App;
use crate::ui::icons::{Glyph, icon};
use crate::ui::shell::strings as page;
use crate::ui::state::msg::Msg;

/// How long a button says "copied".
const SHOWN_MS: u32 = 1_600;

const NOT_COPIED: Text = text!(
    "Not copied: the browser blocked the clipboard. Select the text and copy it yourself.",
    "未复制：浏览器不允许写入剪贴板。请选中文本后手动复制。"
);

#[wasm_bindgen]
extern "C" {
    /// Defined in `packaging/boot/clipboard.js`. Resolves to whether the text was copied.
    #[wasm_bindgen(js_namespace = porthole, js_name = copy)]
    fn start_copy(text: &str) -> Promise;
}

/// Copies the text, also on plain HTTP, and returns whether that worked. The caller reports the outcome.
pub(crate) async fn write(text: &str) -> bool {
    JsFuture::from(start_copy(text)).await.is_ok_and(|copied| copied.is_truthy())
}

/// A callback that copies the text.
pub(crate) fn copies(app: &App, text: Rc<str>) -> Callback<MouseEvent> {
    let app = app.clone();
    Callback::from(move |event: MouseEvent| {
        event.stop_propagation();
        copy(&app, &text, text.clone());
    })
}

/// Copies the text. `name` identifies the button that then shows "Copied".
pub(crate) fn copy(app: &App, text: &str, name: Rc<str>) {
    let (text, dispatcher) = (text.to_owned(), app.dispatcher.clone());
    spawn_local(async move {
        if write(&text).await {
            dispatcher.dispatch(Msg::Copied(name.clone()));
            Timeout::new(SHOWN_MS, move || dispatcher.dispatch(Msg::CopyTold(name))).forget();
        } else {
            dispatcher.dispatch(Msg::CopyFailed(true));
        }
    });
}

/// The message that the last copy failed. It is shown above any dialog.
pub(crate) fn copy_failure(app: &App) -> Html {
    if !app.state.has_copy_failed {
        return Html::default();
    }
    let close = app.t(page::CLOSE);
    html! {
        <div class="copy-failure" role="alert">
            { icon(Glyph::Look) }<p>{ app.t(NOT_COPIED) }</p>
            <button type="button" class="icon-button" onclick={app.on(Msg::CopyFailed(false))} aria-label={close} title={close}>
                { icon(Glyph::Close) }
            </button>
        </div>
    }
}
