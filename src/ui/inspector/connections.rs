//! The connections of the selected part in words, for users who cannot see or point at its lines.

use porthole_base::phrase;
use porthole_export::edge_purposes::line;
use porthole_layout::diagram::connections::{self, Connection};
use porthole_layout::scene::Edge;
use porthole_model::part::PartId;
use yew::prelude::*;

use crate::ui::context::App;
use crate::ui::inspector::line::selection_of;
use crate::ui::inspector::strings as details;
use crate::ui::state::msg::Msg;
use crate::ui::widgets::prose::prose;

/// Those of a component first, then the edges of the diagram. Each edge leads to its explanation.
pub(super) fn connections(app: &App, part: &PartId) -> Html {
    let Some(scene) = app.state.scene() else { return Html::default() };
    let known = scene.parts.iter().find(|it| it.id == *part).map_or_default(|it| connections::connections(&scene, it));
    let of_component = |it: &Connection<'_>| {
        let source = match it.proof {
            Some(proof) => phrase!("in your text: {proof}", "文本中可见：{proof}", proof = proof.phrase()),
            None => phrase!("general knowledge", "通用知识"),
        };
        html! {
            <li>
                { prose(app.t(it.sentence)) }{ " " }
                <span class={classes!("connection-source", it.proof.map(|_| "is-shown"))}>{ app.p(&source) }</span>
            </li>
        }
    };
    let of_edge = |edge: &Edge| {
        let words = line(&scene, edge, app.lang())?;
        let onclick = app.on(Msg::Select(Some(selection_of(edge))));
        Some(html! { <li><button type="button" class="link-button" {onclick}>{ words }</button></li> })
    };
    let edges = scene.edges.iter().filter(|it| it.from == *part || it.to == *part).filter_map(of_edge);
    let items: Vec<Html> = known.iter().map(of_component).chain(edges).collect();
    html! {
        if !items.is_empty() {
            <h3>{ app.t(details::LINES) }</h3>
            <ul class="plain-list connections">{ for items }</ul>
        }
    }
}
