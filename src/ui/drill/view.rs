//! The drill screen: the question, and a terminal that answers kubectl commands.

use porthole_base::visible::reveal_for_page;
use wasm_bindgen::JsCast;
use web_sys::{ClipboardEvent, HtmlInputElement};
use yew::prelude::*;

use crate::ui::context::App;
use crate::ui::drill::answer::drill_answer;
use crate::ui::drill::effects::{complete, is_text_marked, of};
use crate::ui::drill::state::{DrillMsg, Drilling, Entry};
use crate::ui::drill::strings;
use crate::ui::icons::{Glyph, icon};
use crate::ui::ids::{DRILL_LOG, DRILL_PROMPT};
use crate::ui::start::paste::take_text;
use crate::ui::start::shared::is_only_shared;
use crate::ui::widgets::focus::focus;
use crate::ui::widgets::prose::prose;

/// The placeholder of the prompt before the first command.
const PLACEHOLDER: &str = "kubectl get pods -A";
pub(crate) fn drill_screen(app: &App, it: &Drilling) -> Html {
    if let Some(why) = &it.flaw {
        return html! {
            <main key="drill" class="start" id="main" tabindex="-1">
                <h1>{ app.t(strings::BROKEN) }</h1>
                <p role="alert">{ prose(&app.p(why)) }</p>
                <p><button type="button" class="button" onclick={app.on(of(DrillMsg::End))}>{ app.t(strings::END) }</button></p>
            </main>
        };
    }
    let Some(sheet) = &it.sheet else {
        return html! { <main key="drill" class="waiting" id="main" tabindex="-1"><p class="no-picture soft" role="status">{ app.t(strings::READING) }</p></main> };
    };
    html! {
        <main key="drill" class="drill" id="main" tabindex="-1">
            <header class="drill-asks">
                <p class="drill-head">
                    <span class="soft">{ app.t(strings::DRILL) }</span>
                    <button type="button" class="link-button" onclick={app.on(of(DrillMsg::End))}>{ icon(Glyph::Close) }{ app.t(strings::END) }</button>
                </p>
                <h1>{ app.p(&sheet.briefing.title) }</h1>
                <p class="drill-situation">{ prose(&app.p(&sheet.briefing.situation)) }</p>
            </header>
            { terminal(app, it) }
            <div class="drill-side">{ drill_answer(app, it, sheet) }</div>
        </main>
    }
}

fn terminal(app: &App, it: &Drilling) -> Html {
    // A click focuses the prompt, unless it selected text to copy.
    let to_prompt = Callback::from(|_: MouseEvent| {
        if !is_text_marked() {
            focus(DRILL_PROMPT);
        }
    });
    html! {
        <section class="terminal" aria-label={app.t(strings::TERMINAL)}>
            <div id={DRILL_LOG} class="terminal-log" role="log" aria-label={app.t(strings::PRINTED)} tabindex="0" onclick={to_prompt}>
                <p class="terminal-note">{ prose(app.t(strings::HOW)) }</p>
                { for it.entries.iter().enumerate().skip(it.cleared).map(|(at, entry)| printed(app, it, at, entry)) }
            </div>
            if !it.offers.is_empty() {
                <ul class="terminal-offers" aria-label={app.t(strings::OFFERS)}>{ for it.offers.iter().map(|word| offer(app, it, word)) }</ul>
            }
            { prompt(app, it) }
            <p class="terminal-keys">{ app.t(strings::KEYS) }</p>
        </section>
    }
}

fn printed(app: &App, it: &Drilling, at: usize, entry: &Entry) -> Html {
    let reply = entry.reply.as_ref();
    let failed = reply.is_some_and(|it| it.failed);
    // Once the solution is shown, highlight the evidence in the output.
    let proof: Vec<String> = match &it.sheet {
        Some(sheet) if it.is_over() => sheet.solution.proof.iter().map(|(line, _)| plain(line)).collect(),
        _ => Vec::new(),
    };
    let line = |text: &str| {
        let shown = reveal_for_page(text);
        if proof.contains(&plain(text)) {
            html! { <mark>{ shown }{ "\n" }</mark> }
        } else {
            html! { { shown + "\n" } }
        }
    };
    html! {
        <div key={at} class="terminal-entry">
            <p class="terminal-command"><span aria-hidden="true">{ "$ " }</span>{ &*entry.command }</p>
            if let Some(reply) = reply {
                if !reply.text.is_empty() { <pre class={classes!(failed.then_some("is-failed"))}>{ for reply.text.lines().map(line) }</pre> }
                if !reply.note.en.is_empty() { <p class="terminal-note">{ prose(&app.p(&reply.note)) }</p> }
            }
        </div>
    }
}

/// Collapses the whitespace that aligns columns.
fn plain(line: &str) -> String {
    line.split_whitespace().collect::<Vec<_>>().join(" ")
}

fn offer(app: &App, it: &Drilling, word: &str) -> Html {
    let from = it.line.rfind(' ').map_or(0, |it| it + 1);
    let line = [it.line.get(..from).unwrap_or_default(), word, " "].concat();
    let app = app.clone();
    let take = Callback::from(move |_: MouseEvent| {
        app.send(of(DrillMsg::Type(line.clone())));
        focus(DRILL_PROMPT);
    });
    html! { <li><button type="button" onclick={take}>{ word }</button></li> }
}

fn field(event: &Event) -> Option<HtmlInputElement> {
    event.target().and_then(|it| it.dyn_into::<HtmlInputElement>().ok())
}

fn prompt(app: &App, it: &Drilling) -> Html {
    let completes = {
        let (app, it) = (app.clone(), it.clone());
        move |line: String| complete(&app, &it, line)
    };
    let onkeydown = {
        let (app, completes) = (app.clone(), completes.clone());
        Callback::from(move |event: KeyboardEvent| {
            let Some(line) = field(&event).map(|it| it.value()).filter(|_| !event.is_composing()) else { return };
            let plain = !event.ctrl_key() && !event.alt_key() && !event.meta_key() && !event.shift_key();
            match event.key().as_str() {
                "Enter" => app.send(of(DrillMsg::Run(line))),
                "ArrowUp" | "ArrowDown" if plain => app.send(of(DrillMsg::Recall(event.key() == "ArrowUp"))),
                // At an empty prompt, Tab moves the focus as usual.
                "Tab" if plain && !line.trim().is_empty() => completes(line),
                "l" if event.ctrl_key() => app.send(of(DrillMsg::Run("clear".to_owned()))),
                _ => return,
            }
            event.prevent_default();
        })
    };
    let oninput = app.on_with(|event: InputEvent| of(DrillMsg::Type(field(&event).map_or_default(|it| it.value()))));
    // An input element would join the lines of a multi-line paste.
    let onpaste = {
        let app = app.clone();
        Callback::from(move |event: Event| {
            let text =
                event.dyn_ref::<ClipboardEvent>().and_then(|it| it.clipboard_data()?.get_data("text/plain").ok()).unwrap_or_default();
            if is_only_shared(&text) {
                event.prevent_default();
                take_text(&app, &text);
            } else if text.contains('\n') {
                event.prevent_default();
                app.send(of(DrillMsg::Paste(text)));
            }
        })
    };
    let (line, run) = (it.line.clone(), it.line.clone());
    html! {
        <div class="terminal-prompt">
            <label for={DRILL_PROMPT}><span aria-hidden="true">{ "$" }</span><span class="sr-only">{ app.t(strings::PROMPT) }</span></label>
            <input id={DRILL_PROMPT} type="text" autocomplete="off" autocapitalize="off" autocorrect="off" spellcheck="false" enterkeyhint="go"
                placeholder={if it.entries.is_empty() { PLACEHOLDER } else { "" }} value={it.line.clone()} {onkeydown} {oninput} {onpaste} />
            <button type="button" onclick={Callback::from(move |_: MouseEvent| { completes(line.clone()); focus(DRILL_PROMPT); })}>{ app.t(strings::COMPLETE) }</button>
            <button type="button" onclick={app.on(of(DrillMsg::Run(run)))}>{ app.t(strings::RUN) }</button>
        </div>
    }
}
