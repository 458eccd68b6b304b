//! The privacy panel: nothing leaves the page, and how to verify that.

use yew::prelude::*;

use crate::ui::context::App;
use crate::ui::icons::{Glyph, icon};
use crate::ui::start::strings as start;
use crate::ui::widgets::prose::prose;

pub(crate) fn privacy(app: &App) -> Html {
    html! {
        <section class="start-panel" aria-labelledby="privacy">
            <h2 id="privacy">{ icon(Glyph::Lock) }{ app.t(start::PRIVATE) }</h2>
            <p class="soft">{ app.t(start::PRIVATE_WHY) }</p>
            <h3>{ app.t(start::PRIVATE_CHECK) }</h3>
            <ul class="plain-list">
                <li>{ app.t(start::CHECK_SOURCE) }</li>
                <li>{ app.t(start::CHECK_NETWORK) }</li>
                <li>{ app.t(start::CHECK_OFFLINE) }</li>
                <li>{ prose(app.t(start::CHECK_SUM)) }</li>
            </ul>
        </section>
    }
}
