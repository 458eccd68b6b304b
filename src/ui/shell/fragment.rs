//! Keeps the address and the state in step, so that a link opens what it shows and Back closes the details.

use gloo_events::EventListener;
use wasm_bindgen::JsValue;
use yew::prelude::*;

use crate::teach::drill::parcel::is_drill;
use crate::ui::context::App;
use crate::ui::route::Route;
use crate::ui::share::open::open_link;
use crate::ui::state::msg::Msg;

/// What the address says now.
pub fn current() -> Route {
    let fragment = web_sys::window().and_then(|window| window.location().hash().ok()).unwrap_or_default();
    Route::parse(&fragment)
}

/// Writes the address when the state changes and follows it when the reader goes back or forth.
#[hook]
pub fn use_fragment(app: &App) {
    let first = app.clone();
    use_effect_with((), move |()| {
        let app = first;
        let listeners = web_sys::window().map(|window| {
            ["popstate", "hashchange"].map(|event| {
                let app = app.clone();
                EventListener::new(&window, event, move |_| {
                    let route = current();
                    // Whoever puts another link into the address bar wants to see that.
                    if let Some(payload) = &route.payload {
                        open_link(&app, payload);
                    }
                    app.send(Msg::Routed(route));
                })
            })
        });
        move || drop(listeners)
    });
    use_effect_with(app.state.route(), write);
}

/// A new selection, a new entry and a drill are steps that Back undoes; everything else replaces the address in place. So does what belongs to an
/// address that named only an entry.
fn write(route: &Route) {
    let before = current();
    if before == *route {
        return;
    }
    let Some(history) = web_sys::window().and_then(|window| window.history().ok()) else { return };
    let fragment = route.fragment();
    let drilled = |it: &Route| it.payload.as_deref().is_some_and(is_drill);
    let stays = before.selection == route.selection && drilled(&before) == drilled(route);
    let same = before.reference == route.reference && (stays || before.only_refers());
    let written = if same {
        history.replace_state_with_url(&JsValue::NULL, "", Some(&fragment))
    } else {
        history.push_state_with_url(&JsValue::NULL, "", Some(&fragment))
    };
    // Where the browser allows no history (a sandboxed frame) the page works without.
    drop(written);
}
