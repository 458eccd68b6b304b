//! One incident: the cause, what follows from it, the proof, and what to do. What is said first of it stands in `verdict.rs`.

use yew::prelude::*;

use crate::diagnose::chain_steps;
use crate::diagnose::finding::{Evidence, Finding};
use crate::diagnose::incident::{Effect, Incident};
use crate::i18n::Phrase;
use crate::ui::components::command::steps;
use crate::ui::components::diff::diff;
use crate::ui::components::dismissal::dismiss;
use crate::ui::components::evidence::evidence_list;
use crate::ui::components::prose::prose;
use crate::ui::components::severity::{confidence_tag, severity_class, severity_mark};
use crate::ui::components::verdict::{SHOWN, fix_at_once};
use crate::ui::context::App;
use crate::ui::icons::{Glyph, icon};
use crate::ui::state::msg::Msg;
use crate::ui::state::view::View;
use crate::ui::strings::{headline, incidents};

/// Effects alike that are shown before the others fold.
const ALIKE: usize = 2;

/// The id of an incident's heading.
pub fn heading_id(index: usize) -> String {
    format!("incident-{index}")
}

/// How much of an incident a card tells.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Telling {
    /// Its headline, which opens it.
    Headline,
    /// What the verdict at the top leaves out: why it is so, with the proof, and what else can be done.
    Reason,
    /// All of it, on paper.
    All,
}

/// The card of the incident at that place in the report.
pub fn incident_card(app: &App, index: usize, telling: Telling) -> Html {
    let Some(analysis) = &app.state.analysis else { return Html::default() };
    let Some(incident) = analysis.brief.diagnosis.incidents.get(index) else { return Html::default() };
    let open = telling != Telling::Headline;
    html! {
        <article key={index} class={classes!("incident", severity_class(incident.severity), open.then_some("is-open"))}>
            { match telling {
                Telling::Headline => html! {
                    <h3 class="incident-heading">
                        <button type="button" onclick={app.on(Msg::Incident(Some(index)))}>
                            { severity_mark(app, incident.severity) }
                            <span class="incident-title">{ app.p(&incident.headline) }</span>
                        </button>
                    </h3>
                },
                Telling::Reason => html! { <h4>{ app.t(headline::WHY) }</h4> },
                Telling::All => html! {
                    <>
                        <h3 class="incident-heading">{ severity_mark(app, incident.severity) }{ " " }{ app.p(&incident.headline) }</h3>
                        <p class="incident-meta">{ confidence_tag(app, incident.confidence) }</p>
                    </>
                },
            } }
            if open { { reason(app, index, incident, telling == Telling::All) } }
        </article>
    }
}

/// The chain from the cause on, what is at risk, and what to do; `whole` with what the verdict at the top says.
fn reason(app: &App, index: usize, incident: &Incident, whole: bool) -> Html {
    let Some(analysis) = &app.state.analysis else { return Html::default() };
    let root = analysis.finding(incident.root);
    let lines = chain_steps::lines(&analysis.brief.diagnosis, incident);
    let step = |number: usize, at: usize, because: Option<&Phrase>| -> Option<Html> {
        Some(link(app, number, analysis.finding(at)?, because, &incident.headline, lines.get(&at)?))
    };
    // The numbers are those of the chain in the picture.
    let effects = (2..).zip(analysis.effects(index)).map(|(number, group)| {
        let effect = |effect: &Effect| step(number, effect.finding, Some(&effect.because));
        let (shown, rest) = group.split_at(if group.len() > ALIKE + 1 { ALIKE } else { group.len() });
        html! {
            <>
                { for shown.iter().filter_map(&effect) }
                if !rest.is_empty() {
                    <li class="chain-rest"><details>
                        <summary>{ app.p(&incidents::more_effects(rest.len())) }</summary>
                        <ol class="chain">{ for rest.iter().filter_map(&effect) }</ol>
                    </details></li>
                }
            </>
        }
    });
    let traced = app.state.tracing && app.state.incident == Some(index);
    let told = if whole { 0 } else { SHOWN };
    let after = |phrases: &[Phrase]| phrases.iter().skip(told).cloned().collect::<Vec<_>>();
    let next = app.state.next_steps().into_iter().skip(1).cloned().collect::<Vec<_>>();
    let next = if whole { &incident.settle } else { &next };
    html! {
        <>
            if !whole && !incident.effects.is_empty() && app.state.scene().is_some_and(|it| !it.parts.is_empty()) {
                <button type="button" class="link-button" onclick={app.on(if traced { Msg::Select(None) } else { Msg::Incident(Some(index)) })} aria-pressed={traced.to_string()}>
                    { icon(Glyph::Target) }{ app.t(incidents::SHOW_STEPS) }
                </button>
            }
            <ol class="chain">
                { for step(1, incident.root, None) }
                { for effects }
            </ol>
            <dl class="verdicts">
                { verdict(app, "is-look", Glyph::Look, incidents::HIT.get(app.lang()), &after(&incident.hit)) }
                { verdict(app, "is-ok", Glyph::Ok, incidents::WORKS.get(app.lang()), &after(&incident.still_works)) }
                { verdict(app, "is-broken", Glyph::Look, incidents::RISK.get(app.lang()), &incident.at_risk) }
            </dl>
            if !next.is_empty() {
                <h4>{ app.t(incidents::NEXT) }</h4>
                { steps(app, next) }
            }
            if let Some(root) = root.filter(|_| whole || fix_at_once(app).is_none()) {
                <h4>{ app.t(incidents::FIX) }</h4>
                <p>{ prose(&app.p(&root.fix)) }</p>
            }
            if let Some(root) = root { { diff(app, root) } }
            if !incident.alternatives.is_empty() {
                <h4>{ app.t(incidents::ALTERNATIVES) }</h4>
                <ul class="plain-list">{ for incident.alternatives.iter().map(|it| html! { <li>{ prose(&app.p(it)) }</li> }) }</ul>
            }
            if let Some(root) = root { { dismiss(app, incident.root, root) } }
        </>
    }
}

fn link(app: &App, number: usize, finding: &Finding, because: Option<&Phrase>, headline: &Phrase, evidence: &[Evidence]) -> Html {
    let part = app.state.analysis.as_ref().and_then(|analysis| analysis.explainable_part(finding));
    let selected = part.as_ref().is_some_and(|(part, _)| Some(part) == app.state.selected.as_ref());
    let diagnosis = app.state.analysis.as_ref().map(|analysis| &analysis.brief.diagnosis);
    let is_cause = diagnosis.is_some_and(|it| it.causes.iter().any(|at| it.findings.get(*at) == Some(finding)));
    let (label, class) = match because {
        Some(_) => (incidents::EFFECT, "chain-effect"),
        None if is_cause => (incidents::CAUSE, "chain-cause"),
        None => (headline::SEEN, "chain-seen"),
    };
    html! {
        <li class={classes!("chain-link", class, severity_class(finding.severity))}>
            { severity_mark(app, finding.severity) }
            <div>
                <p class="chain-title">
                    <span class="chain-number">{ number }</span>{ " " }<span class="chain-label">{ app.t(label) }</span>
                    if because.is_none() { { confidence_tag(app, finding.confidence) } }
                    // The root most often is the headline: once is enough.
                    if finding.title != *headline { { " " }{ prose(&app.p(&finding.title)) } }
                </p>
                <p class="chain-why">{ prose(&app.p(because.unwrap_or(&finding.why))) }</p>
                if !evidence.is_empty() { { evidence_list(app, evidence, 1, true) } }
                if let Some((part, drawn)) = part {
                    <button type="button" class="link-button" onclick={app.on(Msg::Select(Some(part)))} aria-pressed={selected.to_string()}>
                        { icon(Glyph::Target) }{ app.t(incidents::show_label(drawn && app.state.view != View::Fault)) }
                    </button>
                }
            </div>
        </li>
    }
}

fn verdict(app: &App, class: &'static str, glyph: Glyph, label: &'static str, phrases: &[Phrase]) -> Html {
    if phrases.is_empty() {
        return Html::default();
    }
    html! {
        <>
            <dt class={class}>{ icon(glyph) }{ label }</dt>
            { for phrases.iter().map(|phrase| html! { <dd>{ prose(&app.p(phrase)) }</dd> }) }
        </>
    }
}
