//! The next step: a command with the field for its output, after the choice of an application if the text does not show it.

use porthole_base::i18n::Text;
use porthole_base::text;
use porthole_base::visible::reveal_for_page;
use porthole_diagnose::result::finding::Step;
use porthole_export::words::{ALREADY_CHECKED, CHECK_REPAIR, EXHAUSTED, IS_FAILING, NEXT, REPEAT_COMMAND};
use porthole_session::next_step::NextStep;
use wasm_bindgen::JsCast;
use web_sys::HtmlInputElement;
use yew::prelude::*;

use crate::ui::context::App;
use crate::ui::icons::{Glyph, icon};
use crate::ui::incidents::reply::reply;
use crate::ui::shell::strings::NAMESPACE;
use crate::ui::state::Overlay;
use crate::ui::state::msg::Msg;
use crate::ui::widgets::command::steps;

/// Further namespaces are in a menu.
const MAX_BUTTONS: usize = 3;
const WHICH_IS_FAILING: Text = text!("Which application is failing?", "是哪个应用出现故障？");
const OTHER: Text = text!("Other", "其他");
const CURRENT: Text = text!("Current namespace", "当前命名空间");
const SHARE: Text = text!("Ask a colleague", "请同事帮忙");

/// `answered` has the finished commands of a check. If the text shows no fault, the step is only for a user who knows of one.
pub(super) fn next_step(app: &App, next: &NextStep<'_>, answered: &[String], is_healthy: bool) -> Html {
    let (heading, content) = match next {
        NextStep::Run(step) => (Some(NEXT), ask(app, step)),
        NextStep::Choose(choices) => {
            let choices: Vec<(String, Step)> = choices.iter().map(|(name, step)| ((*name).to_owned(), (*step).clone())).collect();
            (Some(WHICH_IS_FAILING), html! { <Applications app={app.clone()} {choices} /> })
        }
        NextStep::Check(all) => (
            Some(CHECK_REPAIR),
            html! { <>{ for answered.iter().map(|command| ticked(app, command)) }{ for all.iter().map(|step| ask(app, step)) }</> },
        ),
        NextStep::Repeat => (Some(CHECK_REPAIR), html! { <p>{ app.t(REPEAT_COMMAND) }</p> }),
        NextStep::Exhausted => (None, exhausted(app)),
        NextStep::None => return Html::default(),
    };
    let heading = if is_healthy { Some(IS_FAILING) } else { heading };
    html! {
        <div class={classes!("verdict-next", matches!(next, NextStep::Check(_)).then_some("is-check"))}>
            if let Some(heading) = heading { <h4>{ app.t(heading) }</h4> }
            { content }
        </div>
    }
}

fn exhausted(app: &App) -> Html {
    let onclick = app.on(Msg::Overlay(Some(Overlay::Share)));
    html! { <p class="exhausted">{ app.t(EXHAUSTED) }{ " " }<button type="button" class="link-button" {onclick}>{ app.t(SHARE) }</button></p> }
}

fn ask(app: &App, step: &Step) -> Html {
    html! { <>{ steps(app, std::slice::from_ref(step)) }{ reply(app, step) }</> }
}

fn ticked(app: &App, command: &str) -> Html {
    html! { <p class="past-proof is-answered">{ icon(Glyph::Ok) }<span>{ app.t(ALREADY_CHECKED) }{ " " }<code>{ reveal_for_page(command) }</code></span></p> }
}

#[derive(PartialEq, Properties)]
struct ApplicationsProps {
    app: App,
    choices: Vec<(String, Step)>,
}

#[component]
fn Applications(ApplicationsProps { app, choices }: &ApplicationsProps) -> Html {
    let picked = use_state(|| None::<String>);
    let Some((chosen, step)) = choices.iter().find(|(name, _)| Some(name) == picked.as_ref()).or(choices.first()) else {
        return Html::default();
    };
    let (first, others) = choices.split_at(if choices.len() > MAX_BUTTONS { MAX_BUTTONS - 1 } else { choices.len() });
    let label = |name: &str| reveal_for_page(if name.is_empty() { app.t(CURRENT) } else { name });
    let button = |(name, _): &(String, Step)| {
        let (pick, own) = (picked.setter(), name.clone());
        html! { <button type="button" aria-pressed={(name == chosen).to_string()} onclick={move |_| pick.set(Some(own.clone()))}>{ label(name) }</button> }
    };
    let option = |(name, _): &(String, Step)| html! { <option value={name.clone()} selected={name == chosen}>{ label(name) }</option> };
    let (pick, is_other) = (picked.setter(), others.iter().any(|(name, _)| name == chosen));
    // A select element has the same `value` property as an input element.
    let onchange = move |event: Event| pick.set(event.target().map(|menu| menu.unchecked_into::<HtmlInputElement>().value()));
    html! {
        <>
            <div class="applications" role="group" aria-label={app.t(NAMESPACE)}>
                { for first.iter().map(button) }
                if !others.is_empty() {
                    <select class={classes!(is_other.then_some("is-set"))} aria-label={app.t(OTHER)} {onchange}>
                        <option disabled=true selected={!is_other}>{ app.t(OTHER) }</option>
                        { for others.iter().map(option) }
                    </select>
                }
            </div>
            { ask(app, step) }
        </>
    }
}
