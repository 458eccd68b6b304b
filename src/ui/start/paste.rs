//! Handles pastes anywhere on the page, and turns texts and files into inputs.

use gloo_events::{EventListener, EventListenerOptions};
use wasm_bindgen::JsCast;
use wasm_bindgen::prelude::wasm_bindgen;
use wasm_bindgen_futures::spawn_local;
use web_sys::{ClipboardEvent, File, FileList};
use yew::prelude::*;

use crate::compare::follow_up::as_output_of;
use crate::diagnose::command::Command;
use crate::ingest::link_format::Payload;
use crate::ingest::link_format::wrapped::is_parcel;
use crate::ingest::prompt::prompted;
use crate::link::contents::NAME;
use crate::link::message::{FoundLink, find_link};
use crate::teach::drill::parcel::is_drill;
use crate::ui::context::App;
use crate::ui::drill::effects::paste_into_prompt;
use crate::ui::input::{Input, Origin};
use crate::ui::route::Route;
use crate::ui::shell::strings as page;
use crate::ui::start::shared::{note, note_file, open_route};
use crate::ui::state::msg::Msg;
use crate::ui::widgets::dom::in_text_field;

#[wasm_bindgen]
extern "C" {
    /// Replays a paste that happened before the listener was installed.
    #[wasm_bindgen(js_namespace = porthole)]
    fn listening();

    /// Whether there is such a paste.
    #[wasm_bindgen(js_namespace = porthole, js_name = hasEarlyPaste)]
    pub(crate) fn has_early_paste() -> bool;
}

/// Handles pastes outside text fields.
#[hook]
pub fn use_paste(app: &App) {
    let app = app.clone();
    use_effect_with(app.lang(), move |_| {
        let options = EventListenerOptions::enable_prevent_default();
        let listener = web_sys::window().map(|window| {
            EventListener::new_with_options(&window, "paste", options, move |event| {
                if let Some(event) = event.dyn_ref::<ClipboardEvent>()
                    && !in_text_field(event)
                    && !paste_into_prompt(&app, event)
                {
                    take_paste(&app, event);
                }
            })
        });
        listening();
        move || drop(listener)
    });
}

/// Adds the files or the text of a paste, and prevents the browser from inserting them.
pub fn take_paste(app: &App, event: &ClipboardEvent) {
    let Some(data) = event.clipboard_data() else { return };
    let files = data.files().map(|files| take_files(app, &files)).unwrap_or_default();
    let text = if files.is_empty() { data.get_data("text/plain").unwrap_or_default() } else { String::new() };
    let inputs = if files.is_empty() { take_text(app, &text) } else { files };
    if !inputs.is_empty() {
        event.prevent_default();
        app.send(if is_only_command(&text) { Msg::CommandPasted(inputs) } else { Msg::Offered(inputs) });
    }
}

/// Whether a text is one command without any output. The command that was copied is often still on the clipboard.
fn is_only_command(text: &str) -> bool {
    let line = text.trim();
    // An error can begin with its program too, as in `helm upgrade failed: …`.
    let is_error = line.split(['"', '\'']).step_by(2).any(|unquoted| unquoted.contains(": "));
    !line.contains('\n') && !is_error && (prompted(line).is_some() || Command::parse(line).is_known())
}

/// Adds a text as the output of a command; a blank text is ignored.
pub fn take_output(app: &App, command: &str, text: &str) {
    if text.trim().is_empty() {
        return;
    }
    if is_only_command(text) {
        app.send(Msg::CommandPasted(take_text(app, text)));
        return;
    }
    if find_link(text).is_some_and(|link| link.output.is_none()) {
        app.send(Msg::Offered(take_text(app, text)));
        return;
    }
    // The state takes the next paste as the output of the command that was copied last.
    app.send(Msg::Copied(command.into()));
    app.send(Msg::CopyTold(command.into()));
    app.send(Msg::Offered(take_text(app, &as_output_of(command, text))));
}

/// Turns a text into an input. Returns none for an empty text, or for a drill or homework, which is opened instead.
pub fn take_text(app: &App, text: &str) -> Vec<Input> {
    if text.is_empty() {
        return Vec::new();
    }
    match find_link(text) {
        Some(link) => take_link(app, &link),
        // The parser reports what is wrong with such a link.
        None if is_parcel(text.as_bytes()) => vec![app.services.vault.keep_text(NAME, text, Origin::Shared)],
        None => vec![app.services.vault.keep_text(app.t(page::PASTE), text, Origin::Paste)],
    }
}

fn take_link(app: &App, link: &FoundLink) -> Vec<Input> {
    let fragment = link.fragment();
    let route = Route::parse(&fragment);
    if let Some(output) = &link.output {
        send_after_input(app, Msg::LinkOffered(Some(route)));
        return vec![app.services.vault.keep_text(app.t(page::PASTE), output, Origin::Paste)];
    }
    if is_drill(&link.payload) || route.set.is_some() {
        open_route(app, route);
        return Vec::new();
    }
    let input = app.services.vault.keep_text(NAME, &fragment, Origin::Shared);
    note(app, input.id, Payload::of_link(&link.payload));
    send_after_input(app, Msg::Routed(route));
    vec![input]
}

/// The caller adds the input during the current event.
fn send_after_input(app: &App, msg: Msg) {
    let app = app.clone();
    spawn_local(async move { app.send(msg) });
}

/// Turns files into inputs.
pub fn take_files(app: &App, files: &FileList) -> Vec<Input> {
    (0..files.length()).filter_map(|index| files.get(index)).map(|file| take_file(app, &file.name(), file)).collect()
}

pub(super) fn take_file(app: &App, path: &str, file: File) -> Input {
    let input = app.services.vault.keep_file(path, file.clone());
    if path.ends_with(".porthole") && !path.contains('/') {
        note_file(app, input.id, file);
    }
    input
}
