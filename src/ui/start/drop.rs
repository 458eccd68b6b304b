//! Handles files and folders that are dropped anywhere on the page.

use std::future::Future;
use std::pin::Pin;

use gloo_events::{EventListener, EventListenerOptions};
use js_sys::{Array, Promise};
use porthole_base::order::SharedSort;
use wasm_bindgen::{JsCast, JsValue};
use wasm_bindgen_futures::{JsFuture, spawn_local};
use web_sys::{DataTransfer, DragEvent, Element, File, FileSystemDirectoryEntry, FileSystemEntry, FileSystemFileEntry};
use yew::prelude::*;

use crate::ui::context::App;
use crate::ui::start::files::{named_files, take_files};
use crate::ui::start::paste::take_text;
use crate::ui::start::shared::is_comparing;
use crate::ui::state::msg::Msg;

/// Shows the drop target during a drag, and adds what is dropped.
#[hook]
pub(crate) fn use_drop(app: &App) {
    let app = app.clone();
    use_effect_with((app.lang(), is_comparing(&app)), move |_| {
        let listeners = web_sys::window().map(|window| {
            ["dragenter", "dragover", "dragleave", "drop"].map(|name| {
                let app = app.clone();
                EventListener::new_with_options(&window, name, EventListenerOptions::enable_prevent_default(), move |event| {
                    if let Some(event) = event.dyn_ref::<DragEvent>() {
                        handle(&app, event);
                    }
                })
            })
        });
        move || drop(listeners)
    });
}

fn handle(app: &App, event: &DragEvent) {
    match event.type_().as_str() {
        "dragleave" => {
            // `dragleave` also fires when the pointer moves between elements of the page.
            if event.related_target().is_none() {
                app.send(Msg::Dropping(false));
            }
        }
        "drop" => {
            event.prevent_default();
            app.send(Msg::Dropping(false));
            let Some(data) = event.data_transfer() else { return };
            if let Some(command) = event.target_dyn_into::<Element>().and_then(|field| field.get_attribute("data-command")) {
                app.send(Msg::FieldUsed(command.into()));
            }
            take_drop(app, &data);
        }
        kind => {
            event.prevent_default();
            if kind == "dragenter" {
                app.send(Msg::Dropping(true));
            }
        }
    }
}

fn take_drop(app: &App, data: &DataTransfer) {
    // The list is only valid during the event, so collect the entries now and read them later.
    let items = data.items();
    let entries: Vec<FileSystemEntry> =
        (0..items.length()).filter_map(|index| items.get(index)).filter_map(|item| item.webkit_get_as_entry().ok().flatten()).collect();
    if entries.is_empty() {
        let files = named_files(data.files());
        if files.is_empty() {
            take_text(app, &data.get_data("text/plain").unwrap_or_default());
        } else {
            take_files(app, files);
        }
        return;
    }
    let app = app.clone();
    spawn_local(async move {
        let mut files = Vec::new();
        for entry in entries {
            collect(entry, &mut files).await;
        }
        take_files(&app, files);
    });
}

/// Collects all files below an entry, sorted by name. Unreadable files are skipped.
fn collect(entry: FileSystemEntry, files: &mut Vec<(String, File)>) -> Pin<Box<dyn Future<Output = ()> + '_>> {
    Box::pin(async move {
        let path = entry.full_path().trim_start_matches('/').to_owned();
        if entry.is_file() {
            let entry: FileSystemFileEntry = entry.unchecked_into();
            let promise = Promise::new(&mut |resolve, reject| entry.file_with_callback_and_callback(&resolve, &reject));
            if let Ok(file) = JsFuture::from(promise).await {
                files.push((path, file.unchecked_into()));
            }
        } else if entry.is_directory() {
            for child in children(&entry.unchecked_into()).await {
                collect(child, files).await;
            }
        }
    })
}

async fn children(folder: &FileSystemDirectoryEntry) -> Vec<FileSystemEntry> {
    let reader = folder.create_reader();
    let mut entries: Vec<FileSystemEntry> = Vec::new();
    loop {
        let promise = Promise::new(&mut |resolve, reject| {
            if let Err(error) = reader.read_entries_with_callback_and_callback(&resolve, &reject) {
                // Rejecting a promise that is already settled has no effect.
                let _ = reject.call1(&JsValue::NULL, &error);
            }
        });
        // The entries arrive in batches, and an empty batch marks the end.
        let portion = JsFuture::from(promise).await.map_or_default(|it| Array::from(&it));
        if portion.length() == 0 {
            break;
        }
        entries.extend(portion.iter().map(JsCast::unchecked_into));
    }
    entries.order_by_key(FileSystemEntry::name);
    entries
}
