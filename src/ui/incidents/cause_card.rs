//! The card of the cause, below the headline of a window in which the diagram is further down.

use porthole_export::picture::changes::Marks;
use porthole_layout::canvas::Canvas;
use porthole_layout::geometry::{Point, Size};
use porthole_layout::scene::{Content, Scene};
use yew::prelude::*;

use crate::ui::context::App;
use crate::ui::diagram::still::still;
use crate::ui::widgets::scroll::page_scrolls;

/// Room for the card's border.
const MARGIN: f32 = 2.0;

pub(super) fn cause_card(app: &App) -> Html {
    let Some(scene) = app.state.scene().filter(|_| page_scrolls()).and_then(|scene| only_cause(&scene)) else { return Html::default() };
    html! {
        <div class="verdict-cause" style={format!("width:{}px", scene.size.w)} aria-hidden="true">
            { still(&scene, app.lang(), &Marks::default(), &|_| "") }
        </div>
    }
}

/// The card or the frame that has the large words, with what is inside it.
fn only_cause(scene: &Scene) -> Option<Scene> {
    let at = scene
        .parts
        .iter()
        .position(|part| part.reason().is_some() && matches!(part.content, Content::Card(..) | Content::Chip(_) | Content::Frame(_)))?;
    let card = scene.parts.get(at)?;
    let mut parts = vec![card.clone()];
    parts.extend(scene.parts.iter().skip(at + 1).filter(|part| card.rect.contains(part.rect)).cloned());
    for part in &mut parts {
        part.parent = None;
    }
    let mut canvas = Canvas::default();
    canvas.absorb(Canvas::of_parts(parts), Point { x: MARGIN - card.rect.x, y: MARGIN - card.rect.y });
    Some(Scene { size: Size { w: card.rect.w + 2.0 * MARGIN, h: card.rect.h + 2.0 * MARGIN }, ..canvas.finish() })
}
