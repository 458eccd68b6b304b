//! The steps of an incident, numbered as in the diagram, each with its proof.

use porthole_base::i18n::Phrase;
use porthole_diagnose::result::finding::{Evidence, Finding};
use porthole_diagnose::result::incident::Incident;
use porthole_diagnose::views::chain_steps;
use yew::prelude::*;

use crate::ui::context::App;
use crate::ui::incidents::{answer_strings, headline_strings, strings as incidents};
use crate::ui::logs::view::open_log;
use crate::ui::state::analysis::Analysis;
use crate::ui::widgets::evidence::{evidence_list, proof};
use crate::ui::widgets::prose::prose;

/// How many findings the list of all evidence has.
const MAX_LISTED: usize = 60;
/// How many lines of a finding it shows unfolded.
const LINES_SHOWN: usize = 3;

/// One finding of a step. Effects that one rule found for one cause share a step.
struct Link<'a> {
    /// The position of its step, in which the root is 0.
    step: usize,
    finding: &'a Finding,
    because: &'a Phrase,
    evidence: Vec<Evidence>,
}

/// The findings in order, with the steps of `Analysis::chain`: the root, and then each group of effects.
fn links<'a>(analysis: &'a Analysis, index: usize, incident: &Incident) -> Vec<Link<'a>> {
    let mut lines = chain_steps::lines(&analysis.summary.diagnosis, incident);
    let root = analysis.finding(incident.root).map(|root| (0, incident.root, &root.why));
    let groups = (1_usize..).zip(analysis.effects(index));
    let effects = groups.flat_map(|(step, group)| group.iter().map(move |effect| (step, effect.finding, &effect.because)));
    root.into_iter()
        .chain(effects)
        .filter_map(|(step, at, because)| Some(Link { step, finding: analysis.finding(at)?, because, evidence: lines.remove(&at)? }))
        .collect()
}

/// The steps. Each shows its first finding and counts the others, unless it is `unfolded`.
pub(crate) fn chain(app: &App, index: usize, incident: &Incident, unfolded: bool) -> Html {
    let Some(analysis) = &app.state.analysis else { return Html::default() };
    let is_cause = analysis.summary.diagnosis.causes.contains(&incident.root);
    let links = links(analysis, index, incident);
    let numbers = app.state.step_numbers(index);
    let step = |group: &[Link<'_>]| {
        let at = group.first().map_or(0, |it| it.step);
        let number = numbers.get(at).copied().flatten();
        let (class, label) = match at {
            0 if is_cause => ("chain-cause", Some(incidents::CAUSE)),
            0 => ("chain-seen", Some(headline_strings::SEEN)),
            _ => ("chain-effect", None),
        };
        let shown = if unfolded { group.len() } else { 1 };
        let finding = |link: &Link<'_>| {
            html! {
                <>
                    <p class="chain-title">
                        if let Some(label) = label { <span class="chain-label">{ app.t(label) }</span>{ " " } }
                        // The title of the root is usually the headline.
                        if at > 0 || link.finding.title != incident.headline { { prose(&app.p(&link.finding.title)) } }
                    </p>
                    if !link.because.en.is_empty() { <p class="chain-why">{ prose(&app.p(link.because)) }</p> }
                    { proof(app, &link.evidence) }
                    if let Some(line) = link.finding.log_line().filter(|_| !unfolded) { { open_log(app, line) } }
                </>
            }
        };
        html! {
            <li class={classes!("chain-link", class)}>
                <span class="chain-numbers">if let Some(number) = number { <span class="chain-number">{ number }</span> }</span>
                <div>
                    { for group.iter().take(shown).map(finding) }
                    if group.len() > shown { <p class="chain-rest">{ app.p(&incidents::more_effects(group.len() - shown)) }</p> }
                </div>
            </li>
        }
    };
    html! { <ol class="chain">{ for links.chunk_by(|one, other| one.step == other.step).map(step) }</ol> }
}

/// Every finding with all of its lines, each of which opens the text.
pub(crate) fn all_evidence(app: &App, index: usize, incident: &Incident) -> Html {
    let Some(analysis) = &app.state.analysis else { return Html::default() };
    let links = links(analysis, index, incident);
    let entry = |link: &Link<'_>| {
        html! {
            <div class="incident-evidence">
                <p>{ prose(&app.p(&link.finding.title)) }</p>
                if !link.evidence.is_empty() { { evidence_list(app, &link.evidence, LINES_SHOWN, true) } }
            </div>
        }
    };
    let unlisted = links.len().saturating_sub(MAX_LISTED);
    html! {
        <>
            { for links.iter().take(MAX_LISTED).map(entry) }
            if unlisted > 0 { <p class="soft">{ app.p(&answer_strings::more_answers(&unlisted)) }</p> }
        </>
    }
}
