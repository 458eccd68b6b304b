//! The answer to the next command: a field for its output, and a question if Porthole cannot read that output.

use porthole_base::i18n::Text;
use porthole_base::text;
use porthole_diagnose::result::finding::Step;
use wasm_bindgen::JsCast;
use web_sys::{ClipboardEvent, HtmlTextAreaElement};
use yew::prelude::*;

use crate::ui::context::App;
use crate::ui::incidents::{answer_strings, headline_strings, strings as incidents};
use crate::ui::start::paste::{take_paste, take_text};
use crate::ui::state::msg::Msg;
use crate::ui::widgets::prose::prose;

const SAVE_TO_FILE: Text = text!(
    "Too long to copy? Add `> output.txt`, and drop that file on the field.",
    "太长不便复制？在命令后加上 `> output.txt`，再把文件拖到输入框上。"
);
const NO_OUTPUT: Text = text!("It printed nothing", "没有任何输出");

/// The field, and the question if there is one.
pub(crate) fn reply(app: &App, step: &Step) -> Html {
    let question = answer_strings::question(&step.command).filter(|_| step.safe && !step.parsed().has_readable_output());
    html! {
        <>
            { field(app, &step.command) }
            { hints(app, step) }
            if let Some(question) = question {
                <p class="step-question">
                    <span>{ app.t(question) }</span>
                    { answer(app, &step.command, "yes", answer_strings::YES) }
                    { answer(app, &step.command, "no", answer_strings::NO) }
                </p>
            }
        </>
    }
}

/// The outputs of a whole namespace are too long to copy from a terminal, and any log can be empty.
fn hints(app: &App, step: &Step) -> Html {
    let Some(analysis) = &app.state.analysis else { return Html::default() };
    let is_long =
        analysis.summary.search.by_namespace.values().any(|survey| survey.logs.iter().chain(&survey.objects).any(|own| own == step));
    let is_log = step.line().verb == "logs";
    html! {
        if is_long || is_log {
            <p class="reply-hint soft">
                if is_long { { prose(app.t(SAVE_TO_FILE)) }{ " " } }
                if is_log { { answer(app, &step.command, "no", NO_OUTPUT) } }
            </p>
        }
    }
}

fn field(app: &App, command: &str) -> Html {
    let onpaste = {
        let (app, command) = (app.clone(), command.to_owned());
        Callback::from(move |event: Event| {
            let Some(event) = event.dyn_ref::<ClipboardEvent>() else { return };
            app.send(Msg::FieldUsed(command.as_str().into()));
            take_paste(&app, event);
        })
    };
    // Some phone keyboards insert text without a paste event. A line break, typed or inserted, submits the text.
    let oninput = {
        let (app, command) = (app.clone(), command.to_owned());
        Callback::from(move |event: InputEvent| {
            let Some(field) = event.target_dyn_into::<HtmlTextAreaElement>() else { return };
            let text = field.value();
            if text.contains('\n') {
                field.set_value("");
                app.send(Msg::FieldUsed(command.as_str().into()));
                take_text(&app, text.trim_start_matches('\n'));
            }
        })
    };
    let is_copied = app.state.asked.as_deref() == Some(command);
    let hint = app.t(if is_copied { headline_strings::WAITING } else { incidents::PASTE_IT });
    html! {
        <textarea class={classes!("reply-field", is_copied.then_some("is-waiting"))} rows="1" data-command={command.to_owned()}
            aria-label={app.t(incidents::PASTE_IT)}
            placeholder={hint} spellcheck="false" autocomplete="off" autocapitalize="off" {oninput} {onpaste} />
    }
}

/// The answer is stored as a paste, so undo, a reload and a shared link keep it.
fn answer(app: &App, command: &str, word: &str, label: Text) -> Html {
    let text = format!("$ {command}\nPorthole: {word}\n");
    let label = app.t(label);
    let app = app.clone();
    let onclick = Callback::from(move |_: MouseEvent| take_text(&app, &text));
    html! { <button type="button" class="button" {onclick}>{ label }</button> }
}
