//! What could not be judged from the input, with the commands that would provide the missing output.

use yew::prelude::*;

use crate::model::provenance::COLLECTOR_LOG_OPTIONS;
use crate::text;
use crate::ui::context::App;
use crate::ui::icons::{Glyph, icon};
use crate::ui::incidents::strings as incidents;
use crate::ui::start::collect::CollectPanel;
use crate::ui::widgets::command::command_line;
use crate::ui::widgets::prose::prose;

/// The gaps, folded; nothing if there are none.
pub fn gaps(app: &App) -> Html {
    let Some(analysis) = app.state.analysis.clone() else { return Html::default() };
    let gaps = &analysis.brief.diagnosis.not_judged;
    if gaps.is_empty() {
        return Html::default();
    }
    html! {
        <details class="gaps">
            <summary><h3>{ icon(Glyph::Unknown) }{ app.t(incidents::GAPS) }<span class="count">{ gaps.len() }</span></h3></summary>
            <p class="soft">{ app.t(incidents::GAPS_WHY) }</p>
            <ul class="plain-list">
                { for gaps.iter().map(|gap| html! {
                    <li>
                        <p>{ prose(&app.p(&gap.what)) }</p>
                        { command_line(app, &gap.step.command) }
                    </li>
                }) }
            </ul>
        </details>
    }
}

/// Without an incident: the latest change, and the line that collects what the status of the pods does not show.
pub(super) fn beyond_status(app: &App) -> Html {
    let Some(summary) = app.state.analysis.as_ref().map(|analysis| &analysis.brief) else { return Html::default() };
    let blocks = || summary.sources.iter().flat_map(|source| &source.blocks);
    let has_pods = blocks().any(|block| block.resource.as_deref() == Some("pods"));
    let is_collection = blocks().any(|block| block.command.as_ref().is_some_and(|command| command.contains(COLLECTOR_LOG_OPTIONS)));
    let namespace = if let [only] = summary.namespaces.as_slice() { Some(only.clone()) } else { None };
    html! {
        <>
            if let Some(change) = &summary.diagnosis.last_change { <p class="last-change">{ prose(&app.p(change)) }</p> }
            if has_pods && !is_collection {
                <details class="fold still-broken">
                    <summary>{ app.t(text!("Is something still broken?", "仍然有故障吗？")) }</summary>
                    <CollectPanel app={app.clone()} {namespace} />
                </details>
            }
        </>
    }
}
