//! Copies a link with the lines that tell its recipient what it is and how to open it.

use wasm_bindgen_futures::spawn_local;
use yew::prelude::*;

use crate::report::stop_notices;
use crate::ui::context::App;
use crate::ui::icons::{Glyph, icon};
use crate::ui::share::strings as share;
use crate::ui::shell::strings as page;
use crate::ui::state::Overlay;
use crate::ui::state::view::View;
use crate::ui::widgets::clipboard::copy;
use crate::ui::widgets::link_field::Address;

const BUTTON: &str = "share-message";

pub(crate) fn copy_message(app: &App, address: &Address) -> Html {
    let is_copied = app.state.copied.as_deref() == Some(BUTTON);
    let (copying, address) = (app.clone(), address.clone());
    let onclick = Callback::from(move |_| {
        let (app, (link, is_url)) = (copying.clone(), address.clone());
        spawn_local(async move {
            let instruction = if is_url { String::new() } else { format!("{}\n", app.t(share::PASTE_MESSAGE)) };
            copy(&app, &format!("{}\n{instruction}{link}", first_line(&app).await), BUTTON.into());
        });
    });
    html! {
        <button type="button" class="link-button" {onclick}>
            { icon(Glyph::Copy) }<span aria-live="polite">{ app.t(if is_copied { page::COPIED } else { share::COPY_MESSAGE }) }</span>
        </button>
    }
}

/// The headline, masked like the link. For an exercise, it would be the answer.
async fn first_line(app: &App) -> String {
    if app.state.overlay == Some(Overlay::Drill) {
        return app.t(share::DRILL_MESSAGE).to_owned();
    }
    if app.state.view == View::Lesson {
        return app.t(share::HOMEWORK_MESSAGE).to_owned();
    }
    let incident = app.state.shown_incident().map_or(0, |(at, _)| at);
    let summary = app.services.client.summary(incident, app.lang(), app.state.hide, "").await.unwrap_or_default();
    let has_notice = app.state.analysis.as_ref().is_some_and(|analysis| stop_notices(&analysis.brief.sources).next().is_some());
    format!("Porthole{}{}", app.t(page::COLON), summary.lines().nth(usize::from(has_notice)).unwrap_or_default())
}
