//! The cluster overview: facts, each with its source line.

use yew::prelude::*;

use crate::diagnose::finding::Evidence;
use crate::explain::overview::Fact;
use crate::text;
use crate::ui::context::App;
use crate::ui::icons::{Glyph, icon};
use crate::ui::inspector::strings as details;
use crate::ui::whatif::view::worst_points;
use crate::ui::widgets::evidence::evidence_line;
use crate::ui::widgets::prose::prose;

/// The facts, folded; nothing if there are none.
pub fn overview(app: &App) -> Html {
    let Some(analysis) = &app.state.analysis else { return Html::default() };
    if analysis.brief.facts.is_empty() {
        return Html::default();
    }
    html! {
        <details class="gaps">
            <summary><h3>{ icon(Glyph::Info) }{ app.t(details::CLUSTER) }<span class="count">{ analysis.brief.facts.len() }</span></h3></summary>
            <dl class="facts">{ for analysis.brief.facts.iter().map(|fact| fact_entry(app, fact)) }</dl>
        </details>
    }
}

/// The facts without their source lines, and the single points of failure.
pub(super) fn about_cluster(app: &App) -> Html {
    let Some(analysis) = &app.state.analysis else { return Html::default() };
    let fact = |fact: &Fact| {
        html! {
            <div>
                <dt>{ app.p(&fact.label) }</dt>
                <dd>
                    { app.p(&fact.value) }
                    if fact.inferred { { " " }<span class="tag" title={app.p(&fact.sign)}>{ app.t(details::INFERRED) }</span> }
                </dd>
            </div>
        }
    };
    html! {
        <section class="about-cluster">
            <h3>{ app.t(text!("About this cluster", "关于这个集群")) }</h3>
            <dl>{ for analysis.brief.facts.iter().map(fact) }</dl>
            <h3>{ app.t(text!("Weak spots", "薄弱环节")) }</h3>
            { worst_points(app) }
        </section>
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
