//! The content of the current view: a diagram or the table.

use yew::prelude::*;

use crate::base::kind::Kind;
use crate::layout::request::Picture;
use crate::layout::scene::{Caption, Face, Format, Part, Scene, Shape};
use crate::model::part::PartId;
use crate::ui::context::App;
use crate::ui::diagram::sheet::Sheet;
use crate::ui::diagram::{ViewProps, diagram};
use crate::ui::shell::notice_strings;
use crate::ui::state::msg::Msg;
use crate::ui::state::view::View;
use crate::ui::table::view::table;
use crate::ui::widgets::command::command_line;
use crate::ui::widgets::room::Room;

/// The height of the legend below the architecture, as in `diagram.css`.
const LEGEND_HEIGHT: i32 = 26;

pub fn stage(app: &App) -> Html {
    match app.state.view.picture() {
        // A class covers the stage and measures its own space.
        _ if app.state.class.is_some() => Html::default(),
        None => table(app),
        Some(Picture::Architecture) => {
            let content = if app.state.room.is_some() { picture(app) } else { Html::default() };
            html! { <Room app={app.clone()} reserved={LEGEND_HEIGHT}>{ content }</Room> }
        }
        Some(_) => picture(app),
    }
}

fn nothing_to_draw(app: &App) -> Html {
    html! {
        <div class="no-picture">
            <h2>{ app.t(notice_strings::NO_PICTURE) }</h2>
            <p>{ app.t(notice_strings::NO_PICTURE_WHY) }</p>
            { command_line(app, "kubectl get nodes,pods -A -o wide") }
        </div>
    }
}

fn picture(app: &App) -> Html {
    let Some(scene) = app.state.scene() else { return html! { <p class="no-picture soft">{ app.t(notice_strings::DRAWING) }</p> } };
    if scene.parts.is_empty() {
        if app.state.layout_request().is_none() {
            return nothing_to_draw(app);
        }
        let dated = app.state.view == View::Timeline;
        return html! {
            <div class="no-picture">
                <p>{ app.t(if dated { notice_strings::NOTHING_DATED } else { notice_strings::NOTHING_TO_DRAW }) }</p>
                if dated { { command_line(app, "kubectl get events -A --sort-by=.metadata.creationTimestamp") } }
            </div>
        };
    }
    // In the architecture, the note on what was not pasted leads to these commands.
    let lacks = if scene.is_fitted() { Vec::new() } else { lacks(&scene) };
    // The scene contains only the note about missing output.
    if let ([_], [command]) = (&*scene.parts, &*lacks) {
        return html! {
            <div class="no-picture">
                <p>{ app.t(notice_strings::NOTHING_TO_DRAW) }{ " " }{ app.t(notice_strings::ADD_THIS) }</p>
                { command_line(app, command) }
            </div>
        };
    }
    let picture = diagram(ViewProps {
        on_select: pick(app, &scene),
        scene,
        lang: app.lang(),
        selected: app.state.selected.clone(),
        objects: app.state.objects_of_selected(),
        look: app.state.look,
        on_look: app.on_with(Msg::Look),
        emphasis: app.state.emphasis(),
        theme: app.state.theme,
    });
    html! {
        <>
            // The column has the next command.
            if !lacks.is_empty() && app.state.next_steps().is_empty() {
                <div class="picture-lacks"><span>{ app.t(notice_strings::ADD_THIS) }</span>{ for lacks.iter().map(|it| command_line(app, it)) }</div>
            }
            { picture }
        </>
    }
}

/// The commands that would provide the output that a scene reports as missing.
fn lacks(scene: &Scene) -> Vec<&'static str> {
    let command = |it: &Caption| match it {
        Caption::NotPasted(Kind::Node) => Some("kubectl get nodes -o wide"),
        Caption::NotPasted(Kind::Service) | Caption::BehindHint => Some("kubectl get services,endpoints,pods -A -o wide"),
        Caption::NotPasted(_) | Caption::OnlyNamespaces(_) => Some("kubectl get pods -A -o wide"),
        _ => None,
    };
    scene.parts.iter().flat_map(|it| &it.captions).filter_map(command).collect()
}

/// Handles a click on a part. A namespace or a folded chip of the architecture opens at once. A second click opens a card of the map, or
/// toggles an area of another view.
fn pick(app: &App, scene: &Sheet) -> Callback<Option<PartId>> {
    let (selected, scene) = (app.state.selected.clone(), scene.clone());
    // In a lesson or a what-if, a click answers a question or chooses what fails.
    let may_open_cards = app.state.view != View::Lesson && app.state.whatif.is_none();
    app.on_with(move |part: Option<PartId>| {
        let drawn = scene.parts.iter().find(|it| Some(&it.id) == part.as_ref());
        let is_folded = scene.is_fitted() && drawn.is_some_and(|it| matches!(it.captions.last(), Some(Caption::Fold(_))));
        let is_card = may_open_cards
            && drawn.is_some_and(|it| matches!(it.shape, Shape::App(face) if face.symbol.is_workload() || face.format == Format::Row));
        let is_small =
            |it: &Part| matches!(it.shape, Shape::App(_)) && it.rect.h <= Face::SMALL && it.parent == drawn.and_then(|it| it.parent);
        match part {
            Some(PartId::Group { by, name })
                if is_folded
                    && !["", "+"].contains(&name.as_str())
                    && (by == "namespace" || by == "workloads" && scene.parts.iter().any(is_small)) =>
            {
                Msg::Namespace(Some(name))
            }
            Some(group @ PartId::Group { .. }) if is_folded || !scene.is_fitted() && selected.as_ref() == Some(&group) => {
                Msg::Toggle(group)
            }
            Some(card) if is_card && selected.as_ref() == Some(&card) => card.opened().map_or(Msg::Select(Some(card)), Msg::Toggle),
            part => Msg::Select(part),
        }
    })
}
