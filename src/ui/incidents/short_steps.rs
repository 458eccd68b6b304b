//! What the open incident breaks, in a few words for each step, numbered as in the diagram. The headline stands for the first step.

use porthole_base::i18n::Text;
use porthole_base::order::SharedSort;
use porthole_base::text;
use porthole_diagnose::result::finding::Confidence;
use porthole_diagnose::result::incident::Incident;
use porthole_export::words::confidence;
use porthole_model::identity::Basis;
use yew::prelude::*;

use crate::ui::context::App;
use crate::ui::incidents::impact::{Rows, impact_list, impact_rows};
use crate::ui::incidents::strings as incidents;
use crate::ui::incidents::verdict::split_title;
use crate::ui::inspector::strings::INFERRED;
use crate::ui::widgets::prose::prose;

const BREAKS: Text = text!("What it breaks", "影响了什么");
const MAY_BREAK: Text = text!("What it may break", "可能影响了什么");

/// The effects and the impact, and then what is at risk.
pub(super) fn short_steps(app: &App, index: usize, incident: &Incident) -> Html {
    let Some(analysis) = &app.state.analysis else { return Html::default() };
    let answer = &incident.answer;
    let numbers = app.state.step_numbers(index);
    let number_of = |step: usize| numbers.get(step).copied().flatten();
    let (mut steps, mut of_impact, mut is_certain) = (Vec::new(), Vec::new(), false);
    for (at, group) in (1..).zip(&answer.effects) {
        // An effect may count the same requests as the impact. One line then has both numbers.
        let Some(finding) = group.finding.and_then(|at| analysis.finding(at)) else {
            of_impact.extend(number_of(at));
            continue;
        };
        is_certain |= group.basis != Basis::Usual;
        let tag = if group.basis == Basis::Usual { confidence(Confidence::Possible) } else { INFERRED };
        let line = html! {
            <>
                { prose(first_clause(&app.p(&finding.title))) }
                if group.basis != Basis::Proved { { " " }<span class="tag">{ app.t(tag) }</span> }
                if group.count > 1 { { " " }<span class="soft">{ app.p(&incidents::more_notes(group.count - 1)) }</span> }
            </>
        };
        steps.push(step("", number_of(at).as_slice(), line));
    }
    of_impact.extend(number_of(answer.effects.len() + 1));
    // Without a sentence of its own, the impact only names the workloads of the effects.
    if let Some(impact) = answer.short_impact.as_ref().filter(|_| !incident.hit.is_empty() || steps.is_empty()) {
        is_certain |= steps.is_empty();
        steps.push(step("verdict-impact", &of_impact, prose(first_clause(&app.p(impact)))));
    }
    steps.order_by_key(|(first, _)| first.unwrap_or(usize::MAX));
    let mut rows = impact_rows(incident, Rows::First);
    rows.retain(|row| !row.is_hit());
    html! {
        <>
            if !steps.is_empty() {
                <div class="verdict-effects">
                    <h4>{ app.t(if is_certain { BREAKS } else { MAY_BREAK }) }</h4>
                    <ol class="chain is-short">{ for steps.into_iter().map(|(_, line)| line) }</ol>
                </div>
            }
            { impact_list(app, &rows, &[], Rows::First) }
        </>
    }
}

/// The line with its first number, by which it is sorted.
fn step(class: &'static str, numbers: &[usize], line: Html) -> (Option<usize>, Html) {
    let item = html! {
        <li class={classes!("chain-link", "chain-effect", class)}>
            <span class="chain-numbers">{ for numbers.iter().map(|number| html! { <span class="chain-number">{ number }</span> }) }</span>
            <p>{ line }</p>
        </li>
    };
    (numbers.first().copied(), item)
}

/// A long sentence without the details after its colon.
fn first_clause(sentence: &str) -> &str {
    let (lead, _) = split_title(sentence);
    lead.trim_end().strip_suffix([':', '：']).unwrap_or_else(|| sentence.trim_end_matches(['.', '。']))
}
