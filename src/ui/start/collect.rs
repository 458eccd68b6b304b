//! The fold with the one-line collection, for bash and PowerShell.

use porthole_session::collect::script::Shell;
use yew::prelude::*;

use crate::ui::context::App;
use crate::ui::start::strings as start;
use crate::ui::widgets::command::long_command;
use crate::ui::widgets::prose::prose;

#[derive(Clone, PartialEq, Properties)]
pub(crate) struct CollectPanelProps {
    pub app: App,
}

#[component]
pub(crate) fn CollectPanel(CollectPanelProps { app }: &CollectPanelProps) -> Html {
    let chosen = use_state(usual_shell);
    let tab = |shell: Shell| {
        let choose = chosen.setter();
        html! {
            <button type="button" aria-current={(*chosen == shell).then_some("page")} onclick={move |_| choose.set(shell)}>{ shell.name() }</button>
        }
    };
    html! {
        <details class="start-collect">
            <summary>{ app.t(start::COLLECT) }</summary>
            <p class="soft">{ prose(app.t(start::COLLECT_HOW)) }</p>
            <div class="tabs" role="group" aria-label={app.t(start::COLLECT_SHELL)}>{ for Shell::ALL.map(tab) }</div>
            { long_command(app, &chosen.script(), app.t(start::COLLECT_COMMAND)) }
            <p class="soft">{ prose(app.t(start::COLLECT_SHARING)) }</p>
        </details>
    }
}

fn usual_shell() -> Shell {
    let platform = web_sys::window().and_then(|window| window.navigator().platform().ok());
    if platform.is_some_and(|it| it.starts_with("Win")) { Shell::PowerShell } else { Shell::Bash }
}
