//! Opens a shared diagnosis, homework or drill in one way, whether it is in the address, in the page itself, or in a paste or a file.

use std::rc::Rc;

use porthole_export::shared_comparison::second_side;
use porthole_read::ingest::link_format::Payload;
use porthole_share::contents::NAME;
use porthole_share::cover::Cover;
use porthole_share::incoming::find_shared;
use porthole_share::message::FoundLink;
use porthole_share::notes::Notes;
use porthole_teach::drill::payload::is_drill;
use wasm_bindgen::prelude::wasm_bindgen;
use yew::prelude::*;

use crate::ui::context::App;
use crate::ui::drill::effects::play_payload;
use crate::ui::input::{Input, Origin};
use crate::ui::route::Route;
use crate::ui::share::homework;
use crate::ui::state::Overlay;
use crate::ui::state::msg::{Msg, Opened};
use crate::ui::widgets::dom::current_route;

#[wasm_bindgen]
extern "C" {
    #[wasm_bindgen(js_namespace = porthole)]
    fn embedded() -> String;

    /// Whether this tab last showed a page with another payload, or with none.
    #[wasm_bindgen(js_namespace = porthole, js_name = isOtherPage)]
    fn is_other_page() -> bool;
}

/// Whether the URL or the page itself has a payload.
pub(crate) fn has_payload() -> bool {
    current_route().payload.is_some() || !embedded().is_empty()
}

/// At startup, opens the payload in the URL or the one embedded in the page.
#[hook]
pub(crate) fn use_shared(app: &App) {
    let app = app.clone();
    use_effect_with((), move |()| {
        let route = current_route();
        if let Some(payload) = route.payload.clone() {
            return open(&app, &payload, route, true);
        }
        // A reload restores the session, which may have changed since the embedded payload was opened.
        let payload: Rc<str> = embedded().into();
        if !payload.is_empty() && (app.state.inputs.is_empty() || is_other_page()) {
            open(&app, &payload, route, false);
        }
    });
}

/// Opens the payload of the link in the address bar, unless it is already open.
pub(crate) fn open_link(app: &App, payload: &Rc<str>) {
    open(app, payload, current_route(), true);
}

/// Replaces the session by a link that is not in the address bar, and goes to its route.
pub(crate) fn open_route(app: &App, route: Route) {
    if let Some(payload) = route.payload.clone() {
        open(app, &payload, route, false);
    }
}

/// Whether a paste is a shared form without any output beside it.
pub(crate) fn is_only_shared(text: &str) -> bool {
    find_shared(text.as_bytes()).is_some_and(|found| !found.is_ok_and(|link| link.output.is_some()))
}

/// Whether the next input is the second side of a comparison.
pub(super) fn is_comparing(app: &App) -> bool {
    app.state.overlay == Some(Overlay::Compare)
}

/// Opens a paste or a file if its `content` is a shared form, and otherwise adds it to the session.
pub(super) fn open_or_add(app: &App, input: Input, content: &[u8]) {
    match find_shared(content) {
        Some(Ok(link)) => take_link(app, &input, &link),
        // Like a damaged link in the address bar, it is opened so that the parser can report what is wrong with it.
        Some(Err(_)) if !is_comparing(app) => app.send(Msg::Opened(Box::new(Opened { input, payload: None, notes: Notes::default() }))),
        _ => app.send(Msg::Offered(vec![input])),
    }
}

fn take_link(app: &App, input: &Input, link: &FoundLink) {
    let route = Route { payload: Some(link.payload.as_str().into()), ..Route::parse(&link.fragment()) };
    if let Some(output) = &link.output {
        app.send(Msg::Offered(vec![app.services.vault.keep_text(&input.name, output, input.origin)]));
        app.send(Msg::LinkOffered(Some(route)));
    } else if is_comparing(app) && !is_drill(&link.payload) {
        app.send(Msg::Offered(vec![keep_payload(app, &link.payload)]));
    } else {
        open_route(app, route);
    }
}

fn keep_payload(app: &App, payload: &str) -> Input {
    app.services.vault.keep_text(NAME, &format!("#d={payload}"), Origin::Shared)
}

/// A truncated or corrupt link is opened too, so that the parser can report what is wrong with it.
fn open(app: &App, payload: &Rc<str>, route: Route, is_in_address: bool) {
    // A drill has only one view, and leaves the session underneath it alone.
    if is_drill(payload) {
        return play_payload(app, payload);
    }
    let decoded = Payload::of_link(payload).unwrap_or_default();
    let is_open = is_in_address && app.state.shared_by.as_ref().is_some_and(|(_, open)| open.as_ref() == Some(payload));
    let notes = Notes::read(&decoded.notes, NAME);
    app.send(Msg::Opened(Box::new(Opened { input: keep_payload(app, payload), payload: is_in_address.then(|| payload.clone()), notes })));
    app.send(Msg::Cover(Rc::new(Cover::read(&decoded.notes))));
    if let Some((second, is_turned)) = second_side(&decoded).filter(|_| !is_open) {
        app.send(Msg::Compare(vec![keep_payload(app, second)]));
        if is_turned {
            app.send(Msg::Turn);
        }
    }
    app.send(Msg::Routed(homework::route(&decoded).unwrap_or(route)));
}
