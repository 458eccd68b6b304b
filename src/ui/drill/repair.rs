//! After the cause, a recorded drill asks for the repair. The right one adds what was recorded afterwards to the fault.

use porthole_base::text;
use porthole_teach::drill::exercise::Briefing;
use yew::prelude::*;

use crate::ui::context::App;
use crate::ui::drill::gallery::{all_stories, is_story};
use crate::ui::icons::{Glyph, icon};
use crate::ui::ids::DRILL_SOLUTION;
use crate::ui::input::Origin;
use crate::ui::state::msg::Msg;
use crate::ui::widgets::focus::focus;

const REPAIRED: &str = "drill-repaired";

#[derive(Properties, PartialEq)]
pub(super) struct Props {
    pub app: App,
    pub briefing: Briefing,
    pub has_given_up: bool,
    /// The solution. It names the repair, so it waits for the choice.
    pub children: Html,
}

#[component]
pub(super) fn RepairChoice(Props { app, briefing, has_given_up, children }: &Props) -> Html {
    let chosen = use_state(|| None::<usize>);
    use_effect_with(*chosen, |chosen| {
        if chosen.is_some() {
            focus(REPAIRED);
        }
    });
    let stories = all_stories();
    let Some(story) = stories.iter().find(|story| is_story(story, briefing) && !story.repaired.is_empty()) else { return children.clone() };
    if *has_given_up || chosen.and_then(|at| story.repairs.get(at)).is_some_and(|(_, is_right)| *is_right) {
        let (opener, texts) = (app.clone(), [("outputs.txt", story.outputs.clone()), ("repaired.txt", story.repaired.clone())]);
        let onclick = move |_| {
            let inputs = texts.iter().map(|(name, text)| opener.services.vault.keep_text(name, text, Origin::Paste)).collect();
            opener.send(Msg::Clear);
            opener.send(Msg::Offered(inputs));
        };
        return html! {
            <>
                <section>
                    if !has_given_up { <p class="drill-verdict">{ app.t(text!("Correct: that command repaired the cluster.", "正确：这条命令修复了集群。")) }</p> }
                    <button type="button" id={REPAIRED} class="button is-primary" {onclick}>{ app.t(text!("See the repaired cluster", "查看修复后的集群")) }</button>
                </section>
                { children.clone() }
            </>
        };
    }
    let choice = |(at, (command, _)): (usize, &(String, bool))| {
        let (is_wrong, choose) = (*chosen == Some(at), chosen.setter());
        html! {
            <button type="button" class={classes!("choice", is_wrong.then_some("is-broken"))} onclick={move |_| choose.set(Some(at))}>
                if is_wrong { { icon(Glyph::Broken) } }<code>{ command }</code>
            </button>
        }
    };
    html! {
        <section class="drill-repair">
            <h2 id={DRILL_SOLUTION} tabindex="-1">{ app.t(text!("Which command repairs it?", "哪条命令能修复？")) }</h2>
            <div class="choices" role="group" aria-labelledby={DRILL_SOLUTION}>{ for story.repairs.iter().enumerate().map(choice) }</div>
            <p class="drill-verdict" role="status">if chosen.is_some() { { app.t(text!("No: that leaves the cause in place.", "不对：这样做没有消除原因。")) } }</p>
        </section>
    }
}
