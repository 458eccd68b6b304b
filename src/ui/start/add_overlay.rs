//! The dialog that adds more output to the session.

use yew::prelude::*;

use crate::ui::context::App;
use crate::ui::shell::strings as page;
use crate::ui::start::input_area::InputArea;
use crate::ui::start::strings as start;
use crate::ui::start::view::command_list;
use crate::ui::widgets::modal::modal;

pub(crate) fn add_overlay(app: &App) -> Html {
    let content = html! {
        <>
            <InputArea app={app.clone()} />
            <h3>{ app.t(start::COMMANDS) }</h3>
            <p class="soft">{ app.t(start::COMMANDS_WHY) }</p>
            { command_list(app) }
        </>
    };
    modal(app, "add", page::ADD, content)
}
