//! The way from the cluster to the level that is shown.

use porthole_base::text;
use porthole_base::visible::reveal_for_page;
use porthole_layout::diagram::level::Level;
use porthole_model::products;
use yew::prelude::*;

use crate::ui::context::App;
use crate::ui::shell::strings as page;
use crate::ui::state::msg::Msg;
use crate::ui::widgets::focus::focus;

const ID: &str = "breadcrumb";

pub(super) fn breadcrumb(app: &App) -> Html {
    let state = &app.state;
    let Some(shown) = state.level() else { return Html::default() };
    let above = state.levels_above();
    let crumb = |level: &Level| {
        let chip = level.chip();
        // The button disappears with its level.
        let onclick = app.on_with(move |_: MouseEvent| {
            focus(ID);
            Msg::Toggle(chip.clone())
        });
        html! { <><button type="button" class="link-button" {onclick}>{ name(app, level) }</button><span aria-hidden="true">{ "›" }</span></> }
    };
    html! {
        <nav id={ID} class="breadcrumb" tabindex="-1" aria-label={app.t(page::LEVEL)}>
            { for above.iter().map(crumb) }
            <span aria-current="location">{ name(app, &shown) }</span>
        </nav>
    }
}

fn name(app: &App, level: &Level) -> String {
    reveal_for_page(match level {
        Level::Cluster => app.t(page::CLUSTER),
        Level::Nodes => app.t(page::NODES),
        Level::Namespace(name) if name.is_empty() => app.t(text!("Applications", "应用")),
        Level::Namespace(name) => name,
        Level::Product(id) => products::name(id),
        Level::Workload(id) if id.is_stand_in() => "Pod",
        Level::Workload(id) => id.workload().1,
    })
}
