//! Commands to run, each with a button that copies it.

use std::rc::Rc;

use porthole_base::visible::reveal_for_page;
use porthole_diagnose::result::finding::{Place, Step};
use yew::prelude::*;

use crate::ui::context::App;
use crate::ui::icons::{Glyph, icon};
use crate::ui::incidents::strings as incidents;
use crate::ui::shell::strings as page;
use crate::ui::widgets::clipboard::copies;
use crate::ui::widgets::prose::{prose, unbroken};

/// One command.
pub(crate) fn command_line(app: &App, command: &str) -> Html {
    // Copy exactly what is displayed, so that no invisible character reaches a terminal.
    let command = reveal_for_page(command);
    html! { <div class="command"><code>{ unbroken(&command) }</code>{ copy_button(app, &command, &command) }</div> }
}

/// A fixed command that is too long to show whole, or to read aloud as the label of its button.
pub(crate) fn long_command(app: &App, command: &str, name: &'static str) -> Html {
    html! {
        <div class="command is-long">
            <code tabindex="0" role="group" aria-label={name}>{ command.to_owned() }</code>
            { copy_button(app, command, name) }
        </div>
    }
}

fn copy_button(app: &App, command: &str, name: &str) -> Html {
    let copied = app.state.copied.as_deref() == Some(command);
    let word = app.t(if copied { page::COPIED } else { page::COPY });
    html! {
        <button type="button" class="command-copy" onclick={copies(app, Rc::from(command))} aria-label={format!("{word}: {name}")}>
            { icon(if copied { Glyph::Ok } else { Glyph::Copy }) }
            <span aria-live="polite">{ word }</span>
        </button>
    }
}

/// Commands with their purpose. Consecutive commands that run in the same place share a heading.
pub(crate) fn steps(app: &App, steps: &[Step]) -> Html {
    let mut place = None;
    let items = steps.iter().map(|step| {
        // A kubectl command needs a heading only after a command that runs on a node.
        let heading = (*place.unwrap_or(&Place::Kubectl) != step.place).then(|| match &step.place {
            Place::Kubectl => AttrValue::from(app.t(incidents::ON_KUBECTL)),
            Place::Node(node) => app.p(&incidents::on_node(node)),
        });
        place = Some(&step.place);
        html! {
            <li>
                if let Some(heading) = heading { <p class={classes!("step-place", (step.place != Place::Kubectl).then_some("is-node"))}>{ heading }</p> }
                { command_line(app, &step.command) }
                if !step.safe || !step.purpose.en.is_empty() {
                    <p class="step-purpose">
                        { prose(&app.p(&step.purpose)) }
                        if !step.safe { <span class="tag is-look">{ icon(Glyph::Look) }{ app.t(incidents::CHANGES) }</span> }
                    </p>
                }
            </li>
        }
    });
    html! { <ol class="steps">{ for items }</ol> }
}
