//! The facts of the selected part: named fields and lists, whose links select other parts.

use porthole_base::i18n::Text;
use porthole_explain::inspection::{FactSection, Field, Tone, Value};
use yew::prelude::*;

use crate::ui::context::App;
use crate::ui::icons::{Glyph, icon};
use crate::ui::inspector::strings as details;
use crate::ui::widgets::buttons::select_part;

/// The items of a list that are shown before it is unfolded.
const SHOWN_ITEMS: usize = 8;

/// Facts under their heading.
pub(crate) fn section(app: &App, section: &FactSection) -> Html {
    let (shown, rest) = section.items.split_at(SHOWN_ITEMS.min(section.items.len()));
    let list =
        |items: &[Value]| html! { <ul class="inspector-list">{ for items.iter().map(|it| html! { <li>{ value(app, it) }</li> }) }</ul> };
    html! {
        <section class="inspector-section">
            <h3>{ app.p(&section.title) }</h3>
            if !section.fields.is_empty() { <dl class="inspector-fields">{ for section.fields.iter().map(|it| field(app, it)) }</dl> }
            if !shown.is_empty() { { list(shown) } }
            if !rest.is_empty() {
                <details class="inspector-more">
                    <summary>{ app.t(details::SHOW_MORE) }</summary>
                    { list(rest) }
                </details>
            }
        </section>
    }
}

/// The state of the part as a tag.
pub(crate) fn status(app: &App, status: &Value) -> Html {
    let look = look(status.tone);
    html! {
        <span class={classes!("tag", look.map(|(class, ..)| class))}>
            { for look.map(|(_, glyph, _)| icon(glyph)) }{ app.p(&status.text) }
        </span>
    }
}

/// The icon of a tone, with its name for screen readers.
pub(crate) fn sign(app: &App, tone: Tone) -> Html {
    let Some((class, glyph, name)) = look(tone) else { return Html::default() };
    html! { <span class={classes!("inspector-sign", class)}>{ icon(glyph) }<span class="sr-only">{ app.t(name) }</span></span> }
}

fn look(tone: Tone) -> Option<(&'static str, Glyph, Text)> {
    match tone {
        Tone::Bad => Some(("is-broken", Glyph::Broken, details::FAILING)),
        Tone::Warning => Some(("is-look", Glyph::Look, details::WARNING)),
        Tone::Good => Some(("is-ok", Glyph::Ok, details::HEALTHY)),
        Tone::Plain => None,
    }
}

fn field(app: &App, field: &Field) -> Html {
    html! {
        <div>
            <dt>{ app.p(&field.name) }</dt>
            { for field.values.iter().map(|it| html! { <dd>{ value(app, it) }</dd> }) }
        </div>
    }
}

fn value(app: &App, value: &Value) -> Html {
    let (text, note) = (app.p(&value.text), app.p(&value.note));
    let name = match value.link.clone().filter(|it| Some(it) != app.state.selected.as_ref()) {
        Some(part) => html! { <button type="button" class="link-button" onclick={select_part(app, part)}>{ text }</button> },
        None => html! { <span>{ text }</span> },
    };
    html! {
        <>
            { sign(app, value.tone) }
            <span class="inspector-value">
                { name }
                if !note.is_empty() { <span class="inspector-note">{ note }</span> }
            </span>
        </>
    }
}
