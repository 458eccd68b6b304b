//! The controls for Undo and Redo, and the warning about what a reload would lose.

use porthole_base::i18n::Text;
use yew::prelude::*;

use crate::ui::context::App;
use crate::ui::icons::{Glyph, icon};
use crate::ui::saved::state::KeepMsg;
use crate::ui::saved::strings as saved;
use crate::ui::shell::strings as page;
use crate::ui::state::AppState;
use crate::ui::state::msg::Msg;

/// The notice about the last removal. While it is shown, it has the only Undo or Redo.
pub(crate) fn undo(app: &App) -> Html {
    let Some((what, label, action)) = notice(&app.state) else { return Html::default() };
    html! {
        <div class="toast" role="status">
            { app.t(what) }
            <button type="button" class="button is-quiet" onclick={app.on(action)}>{ app.t(label) }</button>
            <button type="button" class="button is-quiet" onclick={app.on(Msg::CloseUndoNotice)} aria-label={app.t(page::CLOSE)}>{ icon(Glyph::Close) }</button>
        </div>
    }
}

/// Undo and Redo beside the receipt.
pub(crate) fn undo_buttons(app: &App) -> Html {
    let state = &app.state;
    html! {
        if notice(state).is_none() {
            if state.can_undo() || state.can_undo_paste() {
                <button type="button" class="link-button" title="Ctrl Z" onclick={app.on(Msg::Undo)}>{ app.t(page::UNDO) }</button>
            }
            if !state.pastes.undone.is_empty() {
                <button type="button" class="link-button" title="Ctrl Shift Z" onclick={app.on(Msg::Redo)}>{ app.t(page::REDO) }</button>
            }
        }
    }
}

/// What has happened, with the label and the message of the button that reverses it.
fn notice(state: &AppState) -> Option<(Text, Text, Msg)> {
    // The start screen has no receipt.
    if state.inputs.is_empty() && !state.pastes.undone.is_empty() && !state.can_undo() {
        return state.pastes.has_notice.then_some((page::REMOVED, page::REDO, Msg::Redo));
    }
    let before = state.before.as_ref().filter(|_| state.can_undo() && state.pastes.has_notice)?;
    let what = match before.inputs.iter().any(|old| state.inputs.iter().any(|input| input.id == old.id)) {
        true => page::REMOVED,
        false if state.inputs.is_empty() => saved::ALL_REMOVED,
        false => saved::REPLACED,
    };
    Some((what, page::UNDO, Msg::Undo))
}

/// The warning that something will not survive a reload.
pub(crate) fn unkept(app: &App) -> Html {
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
