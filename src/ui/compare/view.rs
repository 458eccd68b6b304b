//! The comparison card (headline, incidents and changed objects), and the dialog that takes the second output.

use porthole_base::i18n::Phrase;
use porthole_diagnose::recovery::outcome::Outcome;
use porthole_diagnose::result::finding::Evidence;
use porthole_explain::compare::comparison::{Chapter, Comparison, Difference, KnownBy, Point, Trend};
use porthole_model::object_ref::ObjectRef;
use yew::prelude::*;

use crate::ui::compare::strings;
use crate::ui::context::App;
use crate::ui::icons::{Glyph, icon};
use crate::ui::input::Input;
use crate::ui::start::input_area::InputArea;
use crate::ui::start::view::examples;
use crate::ui::state::msg::Msg;
use crate::ui::state::{Overlay, Run};
use crate::ui::widgets::evidence::evidence_line;
use crate::ui::widgets::modal::modal;
use crate::ui::widgets::prose::prose;
use crate::ui::widgets::severity::trend_class;

/// Maximum number of changed objects in the full list.
const MAX_LISTED: usize = 60;
/// How many incidents, and how many objects, are listed outside the fold.
const MAX_UNFOLDED: usize = 5;

/// The comparison card; nothing without a second output.
pub(crate) fn compared(app: &App) -> Html {
    let open = |text| html! { <button type="button" class="link-button" onclick={app.on(Msg::Overlay(Some(Overlay::Compare)))}>{ icon(Glyph::Half) }{ app.t(text) }</button> };
    if app.state.beside.is_empty() {
        return Html::default();
    }
    let Some(analysis) = app.state.analysis.clone() else { return Html::default() };
    let comparison = analysis.summary.compared.first();
    let tally = comparison.filter(|it| !it.story.is_empty()).map_or_else(|| strings::HEADING.phrase(), |it| strings::tally(&it.story));
    let tone = trend_class(comparison.map_or(Trend::Neutral, |it| it.trend));
    html! {
        <section class={classes!("verdict-card", "compared", tone)} aria-label={app.t(strings::HEADING)}>
            <div class="verdict-title"><h3>{ app.p(&tally) }</h3></div>
            { match comparison {
                Some(it) => comparison_body(app, it),
                // While the worker reads the second output, the state still holds the previous result.
                None if app.state.run == Run::Idle => html! { <p>{ app.t(strings::UNKNOWN) }</p> },
                None => Html::default(),
            } }
            <p class="compared-actions">
                if comparison.is_some_and(|it| it.known_by == KnownBy::Given) {
                    <button type="button" class="link-button" onclick={app.on(Msg::Turn)}>{ app.t(strings::TURN) }</button>
                }
                { open(strings::MORE) }
                <button type="button" class="link-button" onclick={app.on(Msg::Compare(Vec::new()))}>{ icon(Glyph::Close) }{ app.t(strings::END) }</button>
            </p>
        </section>
    }
}

fn comparison_body(app: &App, it: &Comparison) -> Html {
    let names = (name(&app.state.inputs), name(&app.state.beside));
    let names = if it.swapped { (names.1, names.0) } else { names };
    let side = |text, older: bool| {
        let pressed = app.state.wish.older == older;
        html! { <button type="button" aria-pressed={pressed.to_string()} onclick={app.on(Msg::Older(older))}>{ app.t(text) }</button> }
    };
    let unlisted = it.story.len().saturating_sub(MAX_UNFOLDED) + it.differences.len().saturating_sub(MAX_UNFOLDED);
    html! {
        <>
            <p class="compared-headline" role="status">{ prose(&app.p(&it.headline)) }</p>
            // The first chapter is the headline.
            { for it.story.iter().take(MAX_UNFOLDED).skip(1).map(|it| chapter(app, it)) }
            <div class="grouping" role="group" aria-label={app.t(strings::SHOWN)}>
                <span aria-hidden="true">{ app.t(strings::SHOWN) }</span>{ side(strings::BEFORE, true) }{ side(strings::AFTER, false) }
            </div>
            if !it.differences.is_empty() {
                <h4>{ app.p(&strings::changes(it.differences.len())) }</h4>
                <ul class="compared-changes">
                    { for it.differences.iter().take(MAX_UNFOLDED).map(|it| html! {
                        <li>{ trend_word(app, it.trend) }{ app.p(&it.phrase()) }</li>
                    }) }
                </ul>
            }
            if !it.story.is_empty() || !it.differences.is_empty() {
                <details>
                    <summary>{ app.t(if unlisted > 0 { strings::ALL_CHANGES } else { strings::PROOF }) }</summary>
                    { for it.story.iter().enumerate().map(|(at, it)| html! {
                        <div class="compared-chapter">
                            if at > 0 { { chapter(app, it) } }
                            { for it.points.iter().map(|entry| point(app, entry)) }
                        </div>
                    }) }
                    { for it.differences.iter().take(MAX_LISTED).map(|it| difference(app, it)) }
                </details>
            }
            <dl class="compared-order">
                <dt>{ app.t(strings::BEFORE) }</dt><dd>{ app.p(&names.0) }</dd>
                <dt>{ app.t(strings::AFTER) }</dt><dd>{ app.p(&names.1) }</dd>
            </dl>
            <p class="soft">{ app.t(strings::order(it.known_by)) }</p>
            { for it.unseen.iter().map(|it| html! { <p class="soft">{ app.p(&it.what) }{ " " }<code>{ &it.command }</code></p> }) }
        </>
    }
}

fn chapter(app: &App, it: &Chapter) -> Html {
    html! {
        <p>
            <span class={classes!("answer-word", trend_class(it.trend))}>{ app.t(it.fate.label()) }</span>{ " " }
            { prose(&app.p(&it.headline)) }
        </p>
    }
}

/// `Better` or `Worse`; nothing for a neutral change.
fn trend_word(app: &App, trend: Trend) -> Html {
    if trend == Trend::Neutral {
        return Html::default();
    }
    html! { <><span class={classes!("answer-word", trend_class(trend))}>{ app.t(trend.label()) }</span>{ " " }</> }
}

/// The name of one side, made from its inputs.
fn name(inputs: &[Input]) -> Phrase {
    strings::files(inputs.first().map_or("", |it| it.name.as_str()), inputs.len().saturating_sub(1))
}

fn point(app: &App, it: &Point) -> Html {
    html! {
        <>
            <p class={(it.fate == Outcome::Unchanged).then_some("soft")}>{ select(app, &it.objects, &app.p(&it.what)) }</p>
            { sides(app, it.before.as_slice(), it.after.as_slice()) }
        </>
    }
}

/// A changed object with its lines from both outputs. Clicking its name selects it.
pub(crate) fn difference(app: &App, it: &Difference) -> Html {
    html! {
        <div class="compared-change">
            <p>
                { trend_word(app, it.trend) }
                { select(app, &it.objects, &it.name) }{ " " }{ app.p(&it.what) }
            </p>
            { sides(app, &it.before, &it.after) }
        </div>
    }
}

/// A button that selects the part for `objects`, or plain text if the diagram has no such part.
fn select(app: &App, objects: &[ObjectRef], words: &str) -> Html {
    match objects.iter().find_map(|it| app.state.part_of(it)) {
        Some(part) => html! { <button type="button" class="link-button" onclick={app.on(Msg::Select(Some(part)))}>{ words }</button> },
        None => html! { <strong>{ words }</strong> },
    }
}

fn sides(app: &App, before: &[Evidence], after: &[Evidence]) -> Html {
    let side = |text, lines: &[Evidence]| {
        html! { if !lines.is_empty() { <p class="soft">{ app.t(text) }</p>{ for lines.iter().map(|it| evidence_line(app, it, true)) } } }
    };
    html! { <>{ side(strings::BEFORE, before) }{ side(strings::AFTER, after) }</> }
}

/// The differences that concern the selected part.
pub(crate) fn of_selected(app: &App) -> Html {
    let Some(analysis) = app.state.analysis.clone() else { return Html::default() };
    let objects = app.state.objects_of_selected();
    let about = |it: &&Difference| it.objects.iter().any(|object| objects.contains(object));
    let mut found = analysis.summary.compared.iter().flat_map(|it| &it.differences).filter(about).peekable();
    html! {
        if found.peek().is_some() {
            <h3>{ app.t(strings::HEADING) }</h3>
            { for found.map(|it| difference(app, it)) }
        }
    }
}

/// The dialog that takes the second output.
pub(crate) fn compare_overlay(app: &App) -> Html {
    let content = html! {
        <>
            <p>{ app.t(strings::HOW) }</p>
            <InputArea app={app.clone()} />
            { examples(app) }
        </>
    };
    modal(app, "compare", strings::COMPARE, content)
}
