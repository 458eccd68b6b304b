//! Explains an arrow that no line of the text declares. Only the scene knows it, so the worker is not asked.

use porthole_base::i18n::Text;
use porthole_base::text;
use porthole_export::captions::{caption_text, title_text};
use porthole_layout::diagram::chips::group;
use porthole_layout::scene::{Caption, Edge, Health, Part, Scene};
use porthole_model::part::PartId;
use yew::prelude::*;

use crate::ui::context::App;
use crate::ui::route::part_word;
use crate::ui::state::msg::Msg;
use crate::ui::widgets::prose::prose;

const LINE: &str = "line";

/// What a click on an edge selects: its proof, or else the edge itself.
pub(crate) fn selection_of(edge: &Edge) -> PartId {
    edge.proof().cloned().unwrap_or_else(|| group(LINE, &format!("{}>{}", part_word(&edge.from), part_word(&edge.to))))
}

/// `None` unless such an edge is selected.
pub(super) fn selected_line(app: &App) -> Option<Html> {
    let selected = app.state.selected.as_ref().filter(|id| matches!(id, PartId::Group { by, .. } if by == LINE))?;
    let scene = app.state.scene()?;
    let edge = scene.edges.iter().find(|edge| selection_of(edge) == *selected)?;
    let (from, to) = (end(&scene, &edge.from)?, end(&scene, &edge.to)?);
    let name =
        |part: &Part| Some(title_text(part, app.lang())).filter(|name| !name.is_empty()).unwrap_or_else(|| app.t(NAMESPACES).to_owned());
    let link = |part: &Part| {
        html! { <li><button type="button" class="link-button" onclick={app.on(Msg::Select(Some(part.id.clone())))}>{ name(part) }</button></li> }
    };
    Some(html! {
        <div class="explanation">
            <h2>{ format!("{} → {}", name(from), name(to)) }</h2>
            <p class="details-subtitle"><span>{ caption_text(edge.purpose.as_ref()?, app.lang()) }</span></p>
            <p>{ prose(app.t(basis(edge))) }</p>
            <h3>{ app.t(text!("Its ends", "两端")) }</h3>
            <ul class="plain-list">{ link(from) }{ link(to) }</ul>
        </div>
    })
}

const NAMESPACES: Text = text!("the namespaces", "各命名空间");

fn end<'a>(scene: &'a Scene, id: &PartId) -> Option<&'a Part> {
    scene.parts.iter().find(|part| part.id == *id)
}

/// How the arrow is known.
fn basis(edge: &Edge) -> Text {
    match edge.health {
        _ if edge.purpose == Some(Caption::JoinedByName) => text!(
            "Their names suggest that this Service leads to this workload. The text does not show both its selector and the pods' labels.",
            "从名称看，该 Service 通向这个工作负载。文本没有同时显示它的选择器和 Pod 的标签。"
        ),
        Health::Unknown => text!(
            "The arrow is dotted because this is usual, but the text does not confirm it.",
            "这是通常的情况，但文本没有证实，所以画成虚线。"
        ),
        Health::Ok => text!("Nothing in the text shows a fault on this connection.", "文本没有显示该连接有故障。"),
        Health::Look | Health::Broken => text!(
            "An incident affects this connection. Select one of its ends to see the evidence.",
            "该连接受故障影响。选择其中一端可查看依据。"
        ),
    }
}
