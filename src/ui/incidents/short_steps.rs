//! What the open incident breaks, in a few words for each step, numbered as in the diagram. The headline stands for the first step.

use porthole_base::i18n::Text;
use porthole_base::kind::Kind;
use porthole_base::order::SharedSort;
use porthole_base::{phrase, text};
use porthole_diagnose::result::finding::Confidence;
use porthole_diagnose::result::incident::Incident;
use porthole_export::words::confidence;
use porthole_export::wrap::columns;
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
const ALSO_BREAKS: Text = text!("Other effects", "其他影响");
/// The columns of a sentence that fit into two lines.
const TWO_LINES: usize = 76;

struct Effect {
    /// Its first number, by which it is sorted.
    number: Option<usize>,
    line: Html,
    columns: usize,
    is_impact: bool,
    is_certain: bool,
}

/// The effect that follows the headline: the impact if it is short and has a number, or else the first effect that is.
fn first(effects: &[Effect]) -> Option<usize> {
    let short = (0..).zip(effects).filter(|(_, effect)| effect.columns <= TWO_LINES);
    short.min_by_key(|(_, effect)| (effect.number.is_none(), !effect.is_impact)).map(|(at, _)| at)
}

/// The first sentence of the impact that is short, for an incident whose effects are all too long.
fn short_hit(app: &App, incident: &Incident) -> Option<Effect> {
    let sentence = incident.hit.iter().map(|sentence| app.p(sentence)).find(|sentence| columns(main_clause(sentence)) <= TWO_LINES)?;
    let text = main_clause(&sentence);
    Some(Effect { number: None, line: step("", &[], prose(text)), columns: columns(text), is_impact: true, is_certain: true })
}

/// The first effect in the few words of its card, if no sentence is short enough.
fn brief_effect(app: &App, index: usize, incident: &Incident) -> Option<Effect> {
    let group = incident.answer.effects.first()?;
    let finding = app.state.analysis.as_ref()?.finding(group.finding?)?;
    let text = app.p(&phrase!("{name}: {brief}", "{name}：{brief}", name = finding.subject.workload().1, brief = finding.brief()?.clone()));
    let number = app.state.step_numbers(index).get(1).copied().flatten();
    let line = step("", number.as_slice(), prose(&text));
    Some(Effect { number, line, columns: columns(&text), is_impact: false, is_certain: group.basis != Basis::Usual })
        .filter(|effect| effect.columns <= TWO_LINES && finding.subject.kind == Kind::Pod)
}

fn title(effects: &[Effect]) -> Text {
    if effects.iter().any(|effect| effect.is_certain) { BREAKS } else { MAY_BREAK }
}

/// What breaks, for the card of the headline, and the block with the other effects and with what is at risk.
pub(super) fn short_steps(app: &App, index: usize, incident: &Incident) -> (Html, Html) {
    let mut effects = effects(app, index, incident);
    let first = first(&effects).map(|at| effects.remove(at));
    let heading = if first.is_some() { ALSO_BREAKS } else { title(&effects) };
    let mut rows = impact_rows(incident, Rows::First);
    rows.retain(|row| !row.is_hit());
    let still_works = incident.still_works.first().map(|sentence| app.p(sentence)).filter(|sentence| columns(sentence) <= TWO_LINES);
    let first = first.or_else(|| short_hit(app, incident)).or_else(|| brief_effect(app, index, incident));
    let above = match (first, still_works) {
        (Some(first), _) => {
            html! { <ol class="chain is-short" aria-label={app.t(title(std::slice::from_ref(&first)))}>{ first.line.clone() }</ol> }
        }
        // If nothing else breaks, that is the news.
        (None, Some(sentence)) if effects.is_empty() => html! { <p class="verdict-extent">{ prose(&sentence) }</p> },
        _ => Html::default(),
    };
    let below = html! {
        <>
            if !effects.is_empty() {
                <div class="verdict-effects">
                    <h4>{ app.t(heading) }</h4>
                    <ol class="chain is-short">{ for effects.into_iter().map(|effect| effect.line) }</ol>
                </div>
            }
            { impact_list(app, &rows, &[], Rows::First) }
        </>
    };
    (above, below)
}

/// The effects and the impact, in the order of their numbers.
fn effects(app: &App, index: usize, incident: &Incident) -> Vec<Effect> {
    let Some(analysis) = &app.state.analysis else { return Vec::new() };
    let answer = &incident.answer;
    let numbers = app.state.step_numbers(index);
    let number_of = |step: usize| numbers.get(step).copied().flatten();
    let (mut steps, mut of_impact) = (Vec::new(), Vec::new());
    for (at, group) in (1..).zip(&answer.effects) {
        // An effect may count the same requests as the impact. One line then has both numbers.
        let Some(finding) = group.finding.and_then(|at| analysis.finding(at)) else {
            of_impact.extend(number_of(at));
            continue;
        };
        let title = app.p(&finding.title);
        let tag = if group.basis == Basis::Usual { confidence(Confidence::Possible) } else { INFERRED };
        let line = html! {
            <>
                { prose(first_clause(&title)) }
                if group.basis != Basis::Proved { { " " }<span class="tag">{ app.t(tag) }</span> }
                if group.count > 1 { { " " }<span class="soft">{ app.p(&incidents::more_notes(group.count - 1)) }</span> }
            </>
        };
        let tags = if group.basis == Basis::Proved { 0 } else { columns(app.t(tag)) + 3 };
        let more = if group.count > 1 { columns(&app.p(&incidents::more_notes(group.count - 1))) } else { 0 };
        steps.push(Effect {
            number: number_of(at),
            line: step("", number_of(at).as_slice(), line),
            columns: columns(first_clause(&title)) + tags + more,
            is_impact: false,
            is_certain: group.basis != Basis::Usual,
        });
    }
    of_impact.extend(number_of(answer.effects.len() + 1));
    // Without a sentence of its own, the impact only names the workloads of the effects.
    if let Some(impact) = answer.short_impact.as_ref().filter(|_| !incident.hit.is_empty() || steps.is_empty()) {
        let sentence = app.p(impact);
        steps.push(Effect {
            number: of_impact.first().copied(),
            line: step("verdict-impact", &of_impact, prose(first_clause(&sentence))),
            columns: columns(first_clause(&sentence)),
            is_impact: true,
            is_certain: steps.is_empty() || steps.iter().any(|step| step.is_certain),
        });
    }
    steps.order_by_key(|step| step.number.unwrap_or(usize::MAX));
    steps
}

fn step(class: &'static str, numbers: &[usize], line: Html) -> Html {
    html! {
        <li class={classes!("chain-link", "chain-effect", class)}>
            <span class="chain-numbers">{ for numbers.iter().map(|number| html! { <span class="chain-number">{ number }</span> }) }</span>
            <p>{ line }</p>
        </li>
    }
}

/// [`first_clause`] without its second sentence, its consequence or its details, if it is still too long.
fn main_clause(sentence: &str) -> &str {
    let clause = first_clause(sentence);
    let marks = [". ", "。", ", so ", "，因此", "，所以", ", across ", "，涉及"];
    let shorter = marks.into_iter().filter_map(|mark| clause.split_once(mark)).map(|(main, _)| main);
    std::iter::once(clause).chain(shorter).find(|main| columns(main) <= TWO_LINES).unwrap_or(clause)
}

/// A long sentence without the details after its colon.
fn first_clause(sentence: &str) -> &str {
    let (lead, _) = split_title(sentence);
    lead.trim_end().strip_suffix([':', '：']).unwrap_or_else(|| sentence.trim_end_matches(['.', '。']))
}

#[cfg(test)]
mod tests {
    #[test]
    fn a_long_effect_keeps_its_main_statement() {
        for (start, rest) in [
            ("Pods cannot resolve the names of Services and external hosts", ". Connections by IP address still work."),
            ("This fault makes 2 of the 13 listed pods unavailable", ", across 2 workloads in namespace shop."),
            ("The web interface is unavailable. Applications are not affected", "."),
        ] {
            assert_eq!(super::main_clause(&format!("{start}{rest}")), start);
        }
    }
}
