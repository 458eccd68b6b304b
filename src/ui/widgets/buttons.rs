//! Buttons and click handlers that several columns share.

use porthole_model::part::PartId;
use yew::prelude::*;

use crate::ui::context::App;
use crate::ui::icons::{Glyph, icon};
use crate::ui::ids::INSPECTOR;
use crate::ui::shell::strings as page;
use crate::ui::state::msg::Msg;
use crate::ui::widgets::focus::focus;

/// The close button in the corner of a page.
pub(crate) fn close_button(app: &App, msg: Msg) -> Html {
    html! {
        <button type="button" class="icon-button details-close" onclick={app.on(msg)} aria-label={app.t(page::CLOSE)} title={app.t(page::CLOSE)}>
            { icon(Glyph::Close) }
        </button>
    }
}

/// A callback that selects a part. The clicked link disappears, so the focus moves to the inspector first.
pub(crate) fn select_part(app: &App, part: PartId) -> Callback<MouseEvent> {
    app.on_with(move |_: MouseEvent| {
        focus(INSPECTOR);
        Msg::Select(Some(part.clone()))
    })
}
