//! Listens for print events, so that the page can render its printout.

use gloo_events::EventListener;
use yew::prelude::*;

use crate::ui::context::App;
use crate::ui::state::msg::Msg;

/// Switches to the light theme for printing, and back. This cannot go through the state, because the browser prints before effects run.
fn whiten(printing: bool) {
    const BEFORE: &str = "data-theme-before";
    let Some(root) = web_sys::window().and_then(|it| it.document()?.document_element()) else { return };
    let (from, to) = if printing { ("data-theme", BEFORE) } else { (BEFORE, "data-theme") };
    // This fails only for an invalid attribute name.
    let _ = root.get_attribute(from).map(|theme| root.set_attribute(to, &theme));
    if printing {
        let _ = root.set_attribute("data-theme", "light");
    }
}

#[hook]
pub(crate) fn use_print(app: &App) {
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
