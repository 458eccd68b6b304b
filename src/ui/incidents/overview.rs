//! The cluster overview: facts, each with its source line.

use porthole_base::i18n::Text;
use porthole_base::text;
use porthole_diagnose::result::finding::Evidence;
use porthole_explain::overview::Fact;
use yew::prelude::*;

use crate::ui::context::App;
use crate::ui::inspector::strings as details;
use crate::ui::state::msg::Msg;
use crate::ui::whatif::state::WhatIfMsg;
use crate::ui::whatif::strings::TRY;
use crate::ui::widgets::evidence::evidence_line;
use crate::ui::widgets::prose::prose;

pub(super) const ABOUT_CLUSTER: Text = text!("About this cluster", "关于这个集群");

/// The facts under their heading; nothing if there are none.
pub(crate) fn overview(app: &App) -> Html {
    let has_facts = app.state.analysis.as_ref().is_some_and(|analysis| !analysis.summary.facts.is_empty());
    html! { if has_facts { <section class="fold-part about-cluster"><h3>{ app.t(ABOUT_CLUSTER) }</h3>{ cluster_facts(app) }</section> } }
}

/// The facts, and the way to the single points of failure in what-if.
pub(super) fn cluster_facts(app: &App) -> Html {
    let Some(analysis) = &app.state.analysis else { return Html::default() };
    html! {
        <>
            <dl class="facts">{ for analysis.summary.facts.iter().map(|fact| fact_entry(app, fact)) }</dl>
            if !analysis.summary.empty {
                <button type="button" class="link-button" onclick={app.on(Msg::WhatIf(WhatIfMsg::Open))}>{ app.t(TRY) }</button>
            }
        </>
    }
}

fn fact_entry(app: &App, fact: &Fact) -> Html {
    html! {
        <div class="fact">
            <dt>{ app.p(&fact.label) }</dt>
            <dd>
                <span class="fact-value">{ app.p(&fact.value) }</span>
                if fact.inferred { { " " }<span class="tag">{ app.t(details::INFERRED) }</span> }
                if fact.inferred && !fact.sign.get(app.lang()).is_empty() { <p class="soft">{ prose(&app.p(&fact.sign)) }</p> }
                if let Some(span) = fact.span { { evidence_line(app, &Evidence { span, note: fact.sign.clone() }, false) } }
            </dd>
        </div>
    }
}
