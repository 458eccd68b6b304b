//! The what-if column: the clock, the sequence of events, and what still works.

use porthole_base::i18n::{Phrase, Text};
use porthole_explain::whatif::failure::{Failure, What};
use porthole_explain::whatif::{Course, Moment, clock};
use porthole_export::whatif::enough;
use porthole_model::part::PartId;
use wasm_bindgen::JsCast;
use web_sys::HtmlInputElement;
use yew::prelude::*;

use crate::ui::context::App;
use crate::ui::ids::WHATIF_NOW;
use crate::ui::lesson::journey::journey_buttons;
use crate::ui::shell::notice_strings;
use crate::ui::state::msg::Msg;
use crate::ui::whatif::state::{WhatIf, WhatIfMsg, begun, last_tick, seconds, tick_of};
use crate::ui::whatif::strings;
use crate::ui::widgets::command::steps;
use crate::ui::widgets::prose::prose;

/// Maximum number of nodes offered by name. The others can be selected in the diagram.
const MAX_NODES: usize = 12;
/// Maximum number of single points of failure listed.
const MAX_WEAK_POINTS: usize = 8;

fn send(app: &App, msg: WhatIfMsg) -> Callback<MouseEvent> {
    app.on(Msg::WhatIf(msg))
}

/// The column, which replaces the findings: the outcome, the clock and the choice of failures.
pub(crate) fn whatif(app: &App, it: &WhatIf) -> Html {
    let course = app.state.course();
    let chooses = it.failures.is_empty();
    let title = course.as_ref().filter(|_| !chooses).map_or_else(|| app.t(strings::HEADING).into(), |course| app.p(&course.title));
    html! {
        <section key="whatif" class={classes!("column", "whatif", chooses.then_some("is-choosing"))} aria-label={app.t(strings::HEADING)}>
            <div class="whatif-head">
                if !chooses {
                    <div class="whatif-buttons"><button type="button" class="button" onclick={send(app, WhatIfMsg::Undo)}>{ app.t(strings::UNDO) }</button></div>
                }
                <h2>{ title }</h2>
                if let Some(course) = course.as_ref().filter(|_| !chooses) { <p class="whatif-outcome">{ prose(&app.p(&course.outcome)) }</p> }
                { selected_part(app, it) }
            </div>
            { match &course {
                _ if chooses => html! { <div class="whatif-rest"><FailureList app={app.clone()} /><section><h3>{ app.t(strings::WEAK) }</h3>{ weak(app) }</section></div> },
                Some(course) => played(app, it, course),
                None => html! { <p class="whatif-rest soft" role="status">{ app.t(notice_strings::DRAWING) }</p> },
            } }
        </section>
    }
}

fn played(app: &App, it: &WhatIf, course: &Course) -> Html {
    let (now, last) = (begun(course, it.at), last_tick(course));
    let elapsed = app.p(&strings::after(&clock(seconds(course, it.at))));
    let newest = course.moments.get(..now).and_then(|it| it.last()).map_or(0, |it| it.from);
    let oninput = app.on_with(|event: InputEvent| {
        let value = event.target().and_then(|it| it.dyn_into::<HtmlInputElement>().ok()).and_then(|it| it.value().parse().ok());
        Msg::WhatIf(WhatIfMsg::To(value.unwrap_or_default()))
    });
    let step = |onwards: bool, label: Text, sign: &'static str, end: bool| {
        html! { <button type="button" class="button" disabled={end} aria-label={app.t(label)} title={app.t(label)} onclick={send(app, WhatIfMsg::Step(onwards))}>{ sign }</button> }
    };
    let first = course.moments.iter().position(|it| it.from == newest);
    html! {
        <>
            if !course.moments.is_empty() {
                <div class="whatif-clock">
                    <output>{ elapsed.clone() }</output>
                    { step(false, strings::BACK, "◀", it.at == 0) }
                    <button type="button" class="button is-primary" onclick={send(app, WhatIfMsg::Run(!it.runs))}>{ app.t(if it.runs { strings::PAUSE } else { strings::RUN }) }</button>
                    { step(true, strings::NEXT, "▶", it.at >= last) }
                    <input type="range" min="0" max={last.to_string()} value={it.at.to_string()} aria-label={app.t(strings::CLOCK)} aria-valuetext={elapsed} {oninput} />
                </div>
            }
            <div class="whatif-rest">
                <ol class="whatif-moments" aria-label={app.t(strings::MOMENTS)}>
                    { for course.moments.iter().enumerate().map(|(at, it)| {
                        moment(app, course, it, Phase::of(at < now, it, newest), (first == Some(at)).then_some(WHATIF_NOW))
                    }) }
                </ol>
                // Announce the current moment to screen readers.
                <p class="sr-only" role="status">{ for course.moments.iter().take(now).filter(|it| it.from == newest).map(|it| html! { <>{ app.p(&it.what) }{ " " }</> }) }</p>
                <div class="whatif-buttons">{ journey_buttons(app, "button") }</div>
                { list(app, strings::WORKS, &course.works) }
                { list(app, strings::ASSUMED, &course.assumptions) }
                if !course.ask.is_empty() { <section><h3>{ app.t(strings::ASK) }</h3>{ steps(app, &course.ask) }</section> }
                <FailureList app={app.clone()} />
            </div>
        </>
    }
}

/// A moment's position relative to the clock.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Phase {
    Past,
    New,
    Ahead,
}

impl Phase {
    fn of(begun: bool, it: &Moment, newest: u32) -> Self {
        match (begun, it.from == newest) {
            (false, _) => Self::Ahead,
            (_, true) => Self::New,
            _ => Self::Past,
        }
    }
}

/// One moment, with its rule. Later moments are rendered too, so that nothing moves while the clock runs.
fn moment(app: &App, course: &Course, it: &Moment, phase: Phase, id: Option<&'static str>) -> Html {
    let (new, acts) = (phase == Phase::New, !it.act.en.is_empty());
    let moves_pods = it.moves().next().is_some();
    html! {
        <li {id} class={classes!("whatif-moment", new.then_some("is-new"), (phase == Phase::Ahead).then_some("is-ahead"), acts.then_some("is-act"))} aria-current={new.then_some("step")}>
            <button type="button" class="whatif-when" onclick={send(app, WhatIfMsg::To(tick_of(course, it)))}>{ app.p(&it.when()) }</button>
            <p>{ prose(&app.p(&it.what)) }</p>
            if moves_pods { <p class="whatif-rule">{ app.t(strings::PLACEMENT) }</p> }
            if acts { <p class="whatif-act"><strong>{ app.t(strings::ACT) }</strong>{ " " }{ prose(&app.p(&it.act)) }</p> }
            if !it.run.is_empty() { { steps(app, &it.run) } }
            <p class="whatif-rule">{ prose(&app.p(&it.rule)) }{ " " }<a href={it.source.clone()} target="_blank" rel="noreferrer">{ source(&it.source) }</a></p>
        </li>
    }
}

/// The host of a URL, such as `kubernetes.io`.
fn source(url: &str) -> String {
    url.split('/').nth(2).unwrap_or(url).to_owned()
}

fn list(app: &App, heading: Text, phrases: &[Phrase]) -> Html {
    if phrases.is_empty() {
        return Html::default();
    }
    html! { <section><h3>{ app.t(heading) }</h3><ul class="plain-list">{ for phrases.iter().map(|it| html! { <li>{ prose(&app.p(it)) }</li> }) }</ul></section> }
}

#[derive(Clone, PartialEq, Properties)]
struct FailureListProps {
    app: App,
}

/// The buttons that choose a failure: a node (powered off or drained) or a component.
#[component]
fn FailureList(props: &FailureListProps) -> Html {
    let app = &props.app;
    let chosen: &[Failure] = app.state.whatif.as_ref().map_or(&[], |it| it.failures.as_slice());
    let drains = chosen.iter().any(|it| it.what == What::Drain);
    let action = use_state(move || if drains { What::Drain } else { What::Power });
    let current = *action;
    let action_button = |what: What| {
        let (sender, action, before) = (app.clone(), action.clone(), chosen.to_vec());
        let onclick = Callback::from(move |_: MouseEvent| {
            action.set(what);
            // The nodes that are chosen stay chosen, so that both outcomes can be compared.
            for old in before.iter().filter(|it| it.what == current && current != what) {
                let new = Failure::new(what, &old.of);
                if !before.contains(&new) {
                    sender.send(Msg::WhatIf(WhatIfMsg::Toggle(new)));
                }
                sender.send(Msg::WhatIf(WhatIfMsg::Toggle(old.clone())));
            }
        });
        html! { <button type="button" aria-pressed={(what == current).to_string()} {onclick}>{ app.t(strings::act(what)) }</button> }
    };
    let parts = app.state.analysis.iter().flat_map(|it| &it.scene.parts);
    let names = parts.filter_map(|part| if let PartId::Node(name) = &part.id { Some(name) } else { None });
    let nodes: Vec<Html> =
        names.take(MAX_NODES).map(|name| toggle(app, chosen, Failure::new(current, name), name.clone().into())).collect();
    let has_nodes = !nodes.is_empty();
    let components = [What::Balancer, What::Dns, What::Scheduler, What::Controllers]
        .map(|what| toggle(app, chosen, Failure::new(what, ""), app.t(strings::part(what)).into()));
    html! {
        <section class="whatif-list">
            <h3>{ app.t(strings::CHOOSE) }</h3>
            if has_nodes {
                <div class="whatif-action" role="group" aria-label={app.t(strings::NODE_ACTION)}>{ action_button(What::Power) }{ action_button(What::Drain) }</div>
                <div class="whatif-buttons">{ for nodes }</div>
                <p class="soft">{ app.t(strings::OR_STOP) }</p>
            }
            <div class="whatif-buttons">{ for components }</div>
            <p class="soft">{ app.t(strings::CHOOSE_MORE) }</p>
        </section>
    }
}

fn toggle(app: &App, chosen: &[Failure], failure: Failure, name: AttrValue) -> Html {
    let off = chosen.contains(&failure);
    html! { <button type="button" class="button" aria-pressed={off.to_string()} onclick={send(app, WhatIfMsg::Toggle(failure))}>{ name }</button> }
}

/// The possible failures of the selected part.
fn selected_part(app: &App, it: &WhatIf) -> Html {
    let all = app.state.selected.as_ref().map_or_default(Failure::of_part);
    let Some(first) = all.first() else { return Html::default() };
    let name: AttrValue = if first.of.is_empty() { app.t(strings::part(first.what)).into() } else { first.of.clone().into() };
    html! {
        <div class="whatif-choices whatif-buttons" role="group" aria-label={app.t(strings::THIS)}>
            <strong>{ name }</strong>
            { for all.iter().map(|one| toggle(app, &it.failures, one.clone(), app.t(strings::act(one.what)).into())) }
        </div>
    }
}

/// The single points of failure, worst first.
pub(crate) fn weak(app: &App) -> Html {
    let Some(analysis) = app.state.analysis.clone() else { return Html::default() };
    let points = &analysis.summary.weak;
    html! {
        <>
            if points.is_empty() { <p>{ prose(app.t(if analysis.summary.is_unranked { strings::UNRANKED } else { strings::NONE })) }</p> }
            <ul class="whatif-weak">
                { for points.iter().take(MAX_WEAK_POINTS).map(|it| html! {
                    <li>
                        <button type="button" class="link-button" onclick={send(app, WhatIfMsg::Only(it.failure.clone()))}>{ app.p(&strings::if_it(&it.failure.phrase())) }</button>
                        <p>{ prose(&app.p(&it.outcome)) }</p>
                        if !it.enough.is_empty() { <p class="soft">{ prose(&app.p(&enough(it))) }</p> }
                    </li>
                }) }
            </ul>
        </>
    }
}

/// The inspector's buttons that simulate a failure of a part.
pub(crate) fn what_can_happen(app: &App, part: &PartId) -> Html {
    let all = Failure::of_part(part);
    if all.is_empty() {
        return Html::default();
    }
    let button = |failure: Failure| {
        let name = app.t(strings::act(failure.what)).into();
        toggle(app, &[], failure, name)
    };
    html! {
        <section class="whatif-buttons">
            <h3>{ app.t(strings::THIS) }</h3>
            { for all.into_iter().map(button) }
        </section>
    }
}

/// The menu item that enters or leaves what-if mode.
pub(crate) fn way_in(app: &App) -> Html {
    let open = app.state.whatif.is_some();
    let msg = if open { WhatIfMsg::End } else { WhatIfMsg::Open };
    html! { <button type="button" id="tab-whatif" aria-pressed={open.to_string()} onclick={send(app, msg)}>{ app.t(strings::TAB) }</button> }
}
