//! The About dialog: version, licence and third-party notices.

use porthole_export::about;
use yew::prelude::*;

use crate::ui::context::App;
use crate::ui::shell::licences::{Line, PAGE, lines};
use crate::ui::widgets::modal::modal;

pub(crate) fn about_overlay(app: &App) -> Html {
    let content = html! {
        <>
            <p>{ app.t(about::WHAT) }</p>
            <p class="soft">{ app.p(&about::version()) }</p>
            <details class="licences">
                <summary>{ app.t(about::OTHERS) }</summary>
                <p class="soft">{ app.t(about::OTHERS_WHY) }</p>
                <div lang="en">{ for lines(PAGE).map(line) }</div>
            </details>
        </>
    };
    modal(app, "about", about::HEADING, content)
}

fn line(line: Line<'static>) -> Html {
    match line {
        Line::Licence(name) => html! { <h3>{ name }</h3> },
        Line::Crates(crates) => html! { <p>{ crates }</p> },
        Line::Text(text) => html! { <p class="soft">{ text }</p> },
    }
}
