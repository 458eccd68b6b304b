//! Stores this tab's session so that it survives a reload, and saves, opens and deletes named sessions.

use std::rc::Rc;

use gloo_events::{EventListener, EventListenerOptions};
use js_sys::Array;
use porthole_base::i18n::Text;
use wasm_bindgen_futures::{JsFuture, spawn_local};
use yew::prelude::*;

use crate::ui::context::{App, Services, storage};
use crate::ui::input::ids;
use crate::ui::saved::session_file;
use crate::ui::saved::state::{KeepMsg, Saved, SavedAs};
use crate::ui::saved::strings;
use crate::ui::state::msg::Msg;
use crate::ui::state::{AppState, Overlay, Run};

/// The session that this tab had before a reload, or an empty one.
pub(crate) fn restored_session(services: &Services) -> AppState {
    let memo = storage::memo();
    let state = AppState::from_memo(&memo, &storage::is_held);
    services.vault.count_from(state.next_id());
    restore_masks(services, &memo);
    state
}

/// Adds the masks of a memo to those in use, which the session that undo restores still needs.
fn restore_masks(services: &Services, memo: &str) {
    let mut masks = services.client.masks();
    session_file::read_masks(memo, &mut masks);
    services.client.set_masks(masks);
}

/// Stores the session whenever it changes, and its texts once they have been analysed. Closing the tab deletes both, so it may ask first.
#[hook]
pub(crate) fn use_keep(app: &App) {
    let starting = app.clone();
    use_effect_with((), move |()| {
        let on_wipe = starting.on(Msg::Keep(KeepMsg::WipedElsewhere));
        let listener = web_sys::window().map(|window| EventListener::new(&window, storage::WIPED_EVENT, move |_| on_wipe.emit(())));
        spawn_local(async move { report_lost_texts(&starting).await });
        move || drop(listener)
    });
    use_effect_with(app.state.has_unsaved_pastes(), |asks| {
        let options = EventListenerOptions::enable_prevent_default();
        let ask = |window: web_sys::Window| EventListener::new_with_options(&window, "beforeunload", options, Event::prevent_default);
        let listener = web_sys::window().filter(|_| *asks).map(ask);
        move || drop(listener)
    });
    let noting = app.clone();
    use_effect_with(session_file::write_with_masks(&app.state, &app.services.client.masks()), move |memo| {
        if !storage::note(memo, &numbers(&noting.state.all_ids())) && !noting.state.inputs.is_empty() {
            noting.send(Msg::Keep(KeepMsg::Unkept(strings::DENIED.phrase())));
        }
    });
    let read = app.state.analysis.as_ref().filter(|_| app.state.run == Run::Idle && app.state.has_drawn()).map(|it| it.run);
    let reading = app.clone();
    use_effect_with(read, move |read| {
        if read.is_some() {
            spawn_local(async move { hold_texts(&reading).await });
        }
    });
    let listing = app.clone();
    // The start page lists them too.
    use_effect_with((app.state.overlay == Some(Overlay::Saved), app.state.inputs.is_empty(), app.lang()), move |(is_open, is_start, _)| {
        if *is_open || *is_start {
            spawn_local(async move { list(&listing).await });
        }
    });
}

/// Large texts are in the database, so it takes a while to find out that one is missing.
async fn report_lost_texts(app: &App) {
    let _ = JsFuture::from(storage::loaded()).await;
    let mut lost = app.state.ids();
    lost.retain(|id| !storage::is_held(*id));
    if !lost.is_empty() {
        app.send(Msg::Keep(KeepMsg::Lost(lost)));
    }
}

fn numbers(ids: &[u32]) -> String {
    ids.iter().map(u32::to_string).collect::<Vec<_>>().join(" ")
}

/// Stores every text that is not stored yet.
async fn hold_texts(app: &App) {
    let (client, AppState { inputs, beside, .. }) = (&app.services.client, &*app.state);
    let (numbers, beside_numbers) = (ids(inputs), ids(beside));
    let places = (0..).zip(inputs).map(|(place, input)| (place, false, input));
    for (place, is_beside, input) in places.chain((0..).zip(beside).map(|(place, input)| (place, true, input))) {
        if storage::is_held(input.id) {
            continue;
        }
        // The worker now has other inputs. Their analysis will call this again.
        if !client.has_inputs(&numbers) || !client.compares(&beside_numbers) {
            return;
        }
        let Ok(text) = client.storable(place, is_beside).await else { return };
        let why = if text.is_undefined() {
            strings::too_large(&input.name)
        } else if JsFuture::from(storage::hold(input.id, text)).await.is_err() {
            strings::DENIED.phrase()
        } else {
            continue;
        };
        app.send(Msg::Keep(KeepMsg::Unkept(why)));
    }
}

/// Loads the list of saved sessions into the state.
async fn list(app: &App) {
    let found = JsFuture::from(storage::saved(app.lang().tag())).await.map_or_default(|it| Array::from(&it));
    let saved = found.iter().map(|it| {
        let it = Array::from(&it);
        let text = |at: u32| it.get(at).as_string().unwrap_or_default();
        #[expect(clippy::cast_possible_truncation, clippy::cast_sign_loss, reason = "a size in bytes: a whole number below 2^53")]
        let bytes = it.get(3).as_f64().unwrap_or_default() as u64;
        Saved { key: text(0), name: text(1), made: text(2), bytes }
    });
    app.send(Msg::Keep(KeepMsg::Listed(saved.collect())));
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum SavedAction {
    /// Saves the current session under a name.
    Save(String),
    /// Opens the session with this key.
    Open(String),
    /// Deletes the session with this key.
    Delete(String),
    /// Deletes everything that the page has stored.
    Wipe,
}

/// Performs the action and reports its outcome.
pub(crate) fn act(app: &App, what: SavedAction) {
    let app = app.clone();
    spawn_local(async move {
        app.send(Msg::Keep(match carry_out(&app, what).await {
            Ok(outcome) => KeepMsg::Done(outcome),
            Err(why) => KeepMsg::Failed(why),
        }));
        list(&app).await;
    });
}

async fn carry_out(app: &App, what: SavedAction) -> Result<Text, Text> {
    match what {
        SavedAction::Save(name) => save(app, name).await,
        SavedAction::Open(key) => open(app, key).await,
        SavedAction::Delete(key) => JsFuture::from(storage::unsave(&key)).await.map(|_| strings::DELETED).or(Err(strings::FAILED)),
        SavedAction::Wipe => JsFuture::from(storage::wipe()).await.map(|_| strings::WIPED).or(Err(strings::FAILED)),
    }
}

async fn save(app: &App, name: String) -> Result<Text, Text> {
    hold_texts(app).await;
    let ids = app.state.ids();
    if !ids.iter().all(|id| storage::is_held(*id)) {
        return Err(strings::NOT_ALL);
    }
    let mut session = AppState { before: None, saved_as: None, ..(*app.state).clone() };
    session.pastes.undone.clear();
    let memo = session_file::write_with_masks(&session, &app.services.client.masks());
    let replaced = match &app.state.saved_as {
        Some(saved_as) if saved_as.name == name => saved_as.key.as_str(),
        _ => "",
    };
    let key = JsFuture::from(storage::save(&name, &memo, &numbers(&ids), replaced)).await.or(Err(strings::FAILED))?;
    app.send(Msg::Keep(KeepMsg::Saved(ids, SavedAs { key: key.as_string().unwrap_or_default(), name })));
    Ok(strings::SAVED)
}

async fn open(app: &App, key: String) -> Result<Text, Text> {
    let record = JsFuture::from(storage::open(&key)).await.or(Err(strings::FAILED))?;
    if record.is_undefined() {
        return Err(strings::GONE);
    }
    let record = Array::from(&record);
    let memo = record.get(0).as_string().ok_or(strings::FAILED)?;
    let name = record.get(1).as_string().unwrap_or_default();
    let vault = &app.services.vault;
    let first = vault.next_id();
    vault.count_from(session_file::read(&memo, first).next_id());
    storage::place(first);
    restore_masks(&app.services, &memo);
    app.send(Msg::Keep(KeepMsg::Open(Rc::from(memo), first, SavedAs { key, name })));
    Ok(strings::OPENED)
}
