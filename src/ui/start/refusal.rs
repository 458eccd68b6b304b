//! The notice about inputs that were not added, with advice.

use yew::prelude::*;

use crate::ui::context::App;
use crate::ui::icons::{Glyph, icon};
use crate::ui::input::human_size;
use crate::ui::shell::{notice_strings, strings as page};
use crate::ui::state::msg::Msg;
use crate::ui::widgets::prose::prose;

/// The notice; nothing if no input was rejected.
pub(crate) fn refusal(app: &App) -> Html {
    if let Some(why) = &app.state.pastes.refusal {
        return html! {
            <div class="notice is-look is-refusal" role="alert">
                <h2>{ icon(Glyph::Look) }{ app.t(notice_strings::UNUSABLE) }</h2>
                <p>{ prose(&app.p(why)) }if !app.state.inputs.is_empty() { { " " }{ app.t(notice_strings::NOT_ADDED) } }</p>
                <button type="button" class="button" onclick={app.on(Msg::DismissRefusals)}>{ app.t(page::CLOSE) }</button>
            </div>
        };
    }
    if app.state.refused.is_empty() {
        return Html::default();
    }
    html! {
        <div class="notice is-look" role="alert">
            <h2>{ icon(Glyph::Look) }{ app.t(notice_strings::TOO_LARGE) }</h2>
            <ul class="plain-list">
                { for app.state.refused.iter().map(|input| html! { <li>{ app.p(&notice_strings::named_size(&input.name, &human_size(input.bytes))) }</li> }) }
            </ul>
            <p>{ app.t(notice_strings::TOO_LARGE_WHY) }</p>
            <button type="button" class="button" onclick={app.on(Msg::DismissRefusals)}>{ app.t(page::CLOSE) }</button>
        </div>
    }
}
