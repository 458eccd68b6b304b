//! The strip below the diagram with the key moments of the shown incident. It is one button, which opens the timeline.

use porthole_base::i18n::Phrase;
use porthole_base::text;
use porthole_diagnose::views::moments::{KeyMoment, Stage, adds_fact};
use porthole_layout::timeline::strip::times;
use yew::prelude::*;

use crate::ui::context::App;
use crate::ui::shell::stage_bar::show_view;
use crate::ui::state::AppState;
use crate::ui::state::view::View;

/// The style sheet hides it in a small window.
pub(super) fn strip(app: &App) -> Html {
    let Some(moments) = shown_moments(&app.state).filter(|moments| adds_fact(moments)) else { return Html::default() };
    let entry = |(moment, time): (&KeyMoment, Phrase)| {
        let class = match moment.stage {
            Stage::Change => "is-change",
            Stage::Effect => "is-effect",
            Stage::Failure | Stage::Logged | Stage::LastCrash | Stage::StillFailing => "is-failure",
            Stage::Confirmed => "is-confirmed",
        };
        html! {
            <span class={classes!("moment", class)}>
                <span class="moment-time">{ app.p(&time) }</span><span class="moment-label">{ app.p(&moment.label) }</span>
            </span>
        }
    };
    let action = app.t(text!("Open the timeline", "打开时间线"));
    html! {
        <button type="button" class="moments" title={action} onclick={show_view(app, View::Timeline)}>
            { for moments.iter().zip(times(moments)).map(entry) }
            <span class="sr-only">{ action }</span>
        </button>
    }
}

/// The drawer and the log need the room.
fn shown_moments(state: &AppState) -> Option<&[KeyMoment]> {
    let summary = &state.analysis.as_ref().filter(|_| state.drawer.is_none() && state.log.is_none())?.summary;
    state.drawn_incident().filter(|_| !state.is_set_aside())?;
    match state.shown_incident() {
        Some((at, _)) => summary.moments.get(at).map(Vec::as_slice),
        None => summary.diagnosis.leading_past_incident().map(|(_, past)| past.recovery.moments.as_slice()),
    }
}
