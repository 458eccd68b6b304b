//! The dialog that adds more output to the session.

use yew::prelude::*;

use crate::ui::compare::strings as compared;
use crate::ui::context::App;
use crate::ui::shell::strings as page;
use crate::ui::start::input_area::InputArea;
use crate::ui::start::strings as start;
use crate::ui::start::view::command_list;
use crate::ui::state::Overlay;
use crate::ui::state::msg::Msg;
use crate::ui::widgets::modal::modal;

pub fn add_overlay(app: &App) -> Html {
    let content = html! {
        <>
            <InputArea app={app.clone()} />
            if app.state.analysis.is_some() {
                <p><button type="button" class="link-button" onclick={app.on(Msg::Overlay(Some(Overlay::Compare)))}>{ app.t(compared::INSTEAD) }</button></p>
            }
            <h3>{ app.t(start::COMMANDS) }</h3>
            <p class="soft">{ app.t(start::COMMANDS_WHY) }</p>
            { command_list(app) }
        </>
    };
    modal(app, "add", page::ADD, content)
}
