//! The undo toast, and the warning about what a reload would lose.

use yew::prelude::*;

use crate::ui::context::App;
use crate::ui::icons::{Glyph, icon};
use crate::ui::saved::state::KeepMsg;
use crate::ui::saved::strings as saved;
use crate::ui::shell::strings as page;
use crate::ui::state::msg::Msg;

/// The toast; nothing unless the last removal can be undone.
pub fn undo(app: &App) -> Html {
    let Some(before) = app.state.before.as_ref().filter(|_| app.state.can_undo()) else { return Html::default() };
    let left = |id: u32| app.state.inputs.iter().any(|it| it.id == id);
    let what = match before.inputs.iter().any(|it| left(it.id)) {
        true => page::REMOVED,
        false if app.state.inputs.is_empty() => saved::ALL_REMOVED,
        false => saved::REPLACED,
    };
    html! {
        <div class="toast" role="status">
            { app.t(what) }
            <button type="button" class="button is-quiet" title="Ctrl Z" onclick={app.on(Msg::Undo)}>{ app.t(page::UNDO) }</button>
        </div>
    }
}

/// The warning that something will not survive a reload.
pub fn unkept(app: &App) -> Html {
    let Some(why) = &app.state.keeping.unkept else { return Html::default() };
    html! {
        <div class="unkept" role="status">
            { icon(Glyph::Info) }<p>{ app.p(why) }</p>
            <button type="button" class="icon-button" onclick={app.on(Msg::Keep(KeepMsg::UnkeptRead))} aria-label={app.t(page::CLOSE)} title={app.t(page::CLOSE)}>
                { icon(Glyph::Close) }
            </button>
        </div>
    }
}
