//! The notice for a cancelled or failed analysis, with advice and an error report to copy.

use yew::prelude::*;

use crate::ui::context::App;
use crate::ui::icons::{Glyph, icon};
use crate::ui::shell::notice_strings;
use crate::ui::state::Run;
use crate::ui::state::msg::Msg;
use crate::ui::widgets::command::command_line;
use crate::ui::worker::fault::{FaultKind, redacted_report};

/// The notice; nothing unless the analysis was cancelled or has failed.
pub(crate) fn fault_notice(app: &App) -> Html {
    let again =
        html! { <button type="button" class="button is-primary" onclick={app.on(Msg::Again)}>{ app.t(notice_strings::AGAIN) }</button> };
    match &app.state.run {
        Run::Idle | Run::Busy => Html::default(),
        Run::Cancelled => html! { <div class="notice" role="status"><p>{ app.t(notice_strings::CANCELLED) }</p>{ again }</div> },
        Run::Failed(fault) => {
            let (title, why) = match fault.kind {
                FaultKind::Panic => (notice_strings::PANIC, notice_strings::PANIC_WHY),
                FaultKind::Death => (notice_strings::DEATH, notice_strings::DEATH_WHY),
                FaultKind::Unreadable => (notice_strings::UNREADABLE, notice_strings::UNREADABLE_WHY),
            };
            let sizes: Vec<u64> = app.state.inputs.iter().map(|input| input.bytes).collect();
            html! {
                <div class="notice is-broken" role="alert">
                    <h2>{ icon(Glyph::Broken) }{ app.t(title) }</h2>
                    <p>{ app.t(why) }</p>
                    <p class="soft">{ app.t(notice_strings::REPORT) }</p>
                    { command_line(app, &redacted_report(fault, &sizes)) }
                    { again }
                </div>
            }
        }
    }
}
