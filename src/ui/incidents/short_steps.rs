//! The steps of the open incident in a few words each, numbered as in the diagram. The impact is the last.

use std::collections::BTreeSet;

use yew::prelude::*;

use crate::base::kind::Kind;
use crate::base::visible::reveal_for_page;
use crate::diagnose::finding::{Confidence, Finding};
use crate::diagnose::incident::{Effect, Incident};
use crate::export::short::{ShortAnswer, is_inferred};
use crate::export::words::confidence;
use crate::model::query::pods::list_names;
use crate::ui::context::App;
use crate::ui::incidents::impact::{Rows, impact_list, impact_rows, numbers};
use crate::ui::incidents::strings as incidents;
use crate::ui::incidents::verdict::split_title;
use crate::ui::inspector::strings::INFERRED;
use crate::ui::shell::strings::COLON;
use crate::ui::state::analysis::Analysis;
use crate::ui::widgets::prose::prose;

/// Whether the impact has a number in the diagram, and so is one of the steps.
pub(super) fn has_impact_step(app: &App, incident: &Incident) -> bool {
    app.state.short_answer().is_some_and(|answer| answer.impact.is_some()) && !numbers(app, incident, Rows::First).is_empty()
}

/// The steps, unless the root is the only one; then the impact that has no number, and what is at risk.
pub(super) fn short_steps(app: &App, index: usize, incident: &Incident, answer: &ShortAnswer<'_>) -> Html {
    let Some(analysis) = &app.state.analysis else { return Html::default() };
    let diagnosis = &analysis.brief.diagnosis;
    let groups: Vec<&[Effect]> = analysis.effects(index).collect();
    let mut impact_numbers = numbers(app, incident, Rows::First);
    let has_own_number = impact_numbers.contains(&(groups.len() + 2));
    let mut rows = impact_rows(app, incident, Rows::First);
    let impact = answer.impact.as_ref().filter(|_| !impact_numbers.is_empty());
    let mut steps = Vec::new();
    for (number, group) in (2..).zip(&groups) {
        let own = answer.finding_of(diagnosis, group);
        let Some(finding) = own.or_else(|| diagnosis.findings.get(group.first()?.finding)) else { continue };
        // The last effect may count the same requests as the impact. One line then has both numbers.
        if own.is_none() && impact.is_some() && number == groups.len() + 1 && !(has_own_number && finding.is_relay()) {
            continue;
        }
        let is_impact = own.is_none() && !has_own_number;
        let words = impact.filter(|_| is_impact).unwrap_or(&finding.title);
        impact_numbers.retain(|other| *other != number);
        let tag = if finding.is_possible_effect() { confidence(Confidence::Possible) } else { INFERRED };
        let line = html! {
            <>
                { prose(first_clause(&app.p(words))) }
                if is_inferred(diagnosis, group) { { " " }<span class="tag">{ app.t(tag) }</span> }
                if group.len() > 1 { { " " }<span class="soft">{ app.p(&incidents::more_notes(group.len() - 1)) }</span> }
            </>
        };
        steps.push(step("chain-effect", &[number], line));
    }
    if let Some(impact) = impact {
        rows.retain(|row| !row.is_hit());
        if !impact_numbers.is_empty() {
            steps.push(step("chain-effect verdict-impact", &impact_numbers, prose(first_clause(&app.p(impact)))));
        }
    }
    let class = if diagnosis.causes.contains(&incident.root) { "chain-cause" } else { "chain-seen" };
    html! {
        <>
            if !steps.is_empty() {
                <ol class="chain is-short">{ step(class, &[1], root_words(app, analysis, incident, answer.root)) }{ for steps }</ol>
            }
            { impact_list(app, &rows, &[], Rows::First) }
        </>
    }
}

fn step(class: &'static str, numbers: &[usize], line: Html) -> Html {
    html! {
        <li class={classes!("chain-link", class)}>
            <span class="chain-numbers">{ for numbers.iter().map(|number| html! { <span class="chain-number">{ number }</span> }) }</span>
            <p>{ line }</p>
        </li>
    }
}

/// A long sentence without the details after its colon.
fn first_clause(sentence: &str) -> &str {
    let (lead, _) = split_title(sentence);
    lead.trim_end().strip_suffix([':', '：']).unwrap_or_else(|| sentence.trim_end_matches(['.', '。']))
}

/// The name with the large words of its card, or else the title.
fn root_words(app: &App, analysis: &Analysis, incident: &Incident, root: &Finding) -> Html {
    let Some(brief) = root.essentials().and_then(|own| own.brief.as_ref()) else { return prose(first_clause(&app.p(&root.title))) };
    let name = subject_name(analysis, incident);
    html! { <>if !name.is_empty() { { name }{ app.t(COLON) } }{ prose(&app.p(brief)) }</> }
}

/// The name of the root's object, of a pod's workload, or of all nodes with the same fault; empty if the text shows none.
fn subject_name(analysis: &Analysis, incident: &Incident) -> String {
    let Some(root) = analysis.finding(incident.root) else { return String::new() };
    match &root.subject {
        id if id.is_stand_in() || id.kind == Kind::Cluster => String::new(),
        id if id.kind == Kind::Pod => reveal_for_page(id.workload().1),
        id if id.kind == Kind::Node => {
            let alike = incident.findings().filter_map(|at| analysis.finding(at)).filter(|finding| finding.rule == root.rule);
            let nodes: BTreeSet<&str> =
                alike.map(|finding| &finding.subject).filter(|id| id.kind == Kind::Node).map(|id| id.name.as_str()).collect();
            reveal_for_page(&list_names(nodes.into_iter()))
        }
        id => reveal_for_page(&id.name),
    }
}
