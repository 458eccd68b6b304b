//! Tells when the browser prints: then the page shows its hand-out.

use gloo_events::EventListener;
use yew::prelude::*;

use crate::ui::context::App;
use crate::ui::state::msg::Msg;

/// Paper is white: the browser prints before an effect of the state could say so.
fn whiten(printing: bool) {
    const BEFORE: &str = "data-theme-before";
    let Some(root) = web_sys::window().and_then(|it| it.document()?.document_element()) else { return };
    let (from, to) = if printing { ("data-theme", BEFORE) } else { (BEFORE, "data-theme") };
    // Fails only for names that are no attribute names.
    let _ = root.get_attribute(from).map(|theme| root.set_attribute(to, &theme));
    if printing {
        let _ = root.set_attribute("data-theme", "light");
    }
}

/// Listens for the begin and the end of a print.
#[hook]
pub fn use_print(app: &App) {
    let dispatcher = app.dispatcher.clone();
    use_effect_with((), move |()| {
        let listeners = web_sys::window().map(|window| {
            [("beforeprint", true), ("afterprint", false)].map(|(event, printing)| {
                let dispatcher = dispatcher.clone();
                EventListener::new(&window, event, move |_| {
                    whiten(printing);
                    dispatcher.dispatch(Msg::Printing(printing));
                })
            })
        });
        move || drop(listeners)
    });
}
