//! What could not be judged from the input, with the commands that would provide the missing output.

use yew::prelude::*;

use crate::ui::context::App;
use crate::ui::incidents::strings as incidents;
use crate::ui::widgets::command::command_line;
use crate::ui::widgets::prose::prose;

/// The gaps; nothing if there are none.
pub(crate) fn gaps(app: &App) -> Html {
    let Some(analysis) = app.state.analysis.clone() else { return Html::default() };
    let gaps = &analysis.summary.diagnosis.not_judged;
    if gaps.is_empty() {
        return Html::default();
    }
    html! {
        <section class="fold-part gaps">
            <h3>{ app.t(incidents::GAPS) }<span class="count">{ gaps.len() }</span></h3>
            <p class="soft">{ app.t(incidents::GAPS_WHY) }</p>
            <ul class="plain-list">
                { for gaps.iter().map(|gap| html! {
                    <li>
                        <p>{ prose(&app.p(&gap.what)) }</p>
                        { command_line(app, &gap.step.command) }
                    </li>
                }) }
            </ul>
        </section>
    }
}
