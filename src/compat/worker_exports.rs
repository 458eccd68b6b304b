//! The released functions of `ui::worker::exports`, one for each request. They share the worker's state with `worker_handle`, but are no
//! longer exported to JavaScript. Structured arguments and results are encoded with `wire`.

use web_sys::File;

use crate::base::i18n::Lang;
use crate::compat::wire::{decode, encode};
use crate::teach::drill::player::Player;
use crate::ui::worker::browser_file::BrowserFile;
use crate::ui::worker::exports::HANDLER;
use crate::ui::worker::state::WorkerState;

fn with_state<T>(action: impl FnOnce(&mut WorkerState) -> T) -> T {
    HANDLER.with_borrow_mut(|handler| action(&mut handler.state))
}

fn with_player<T>(action: impl FnOnce(&mut Player) -> T) -> T {
    HANDLER.with_borrow_mut(|handler| action(&mut handler.player))
}

#[deprecated = "use `worker_handle`"]
pub fn worker_reset() {
    with_state(WorkerState::clear);
}

#[deprecated = "use `worker_handle`"]
pub fn worker_add(name: String, bytes: Vec<u8>) {
    with_state(|state| state.add(&name, Box::new(bytes)));
}

#[deprecated = "use `worker_handle`"]
pub fn worker_add_file(name: String, file: File) {
    with_state(|state| state.add(&name, Box::new(BrowserFile::new(file))));
}

#[deprecated = "use `worker_handle`"]
pub fn worker_aside() {
    with_state(WorkerState::aside);
}

#[deprecated = "use `worker_handle`"]
pub fn worker_analyze(options: Vec<u8>) -> Vec<u8> {
    with_state(|state| encode(&state.analyze(decode(&options).unwrap_or_default())))
}

#[deprecated = "use `worker_handle`"]
pub fn worker_scene(request: Vec<u8>) -> Vec<u8> {
    with_state(|state| encode(&state.scene(&decode(&request).unwrap_or_default())))
}

#[deprecated = "use `worker_handle`"]
pub fn worker_find(query: String) -> Vec<u8> {
    with_state(|state| encode(&state.find(&query)))
}

#[deprecated = "use `worker_handle`"]
pub fn worker_rows(request: Vec<u8>) -> Vec<u8> {
    with_state(|state| encode(&state.rows(&decode(&request).unwrap_or_default())))
}

#[deprecated = "use `worker_handle`"]
pub fn worker_course(failures: Vec<u8>) -> Vec<u8> {
    with_state(|state| encode(&state.course(&decode::<Vec<_>>(&failures).unwrap_or_default())))
}

#[deprecated = "use `worker_handle`"]
pub fn worker_explain(part: String) -> Vec<u8> {
    with_state(|state| encode(&state.explain(&part)))
}

#[deprecated = "use `worker_handle`"]
pub fn worker_fault(incident: usize) -> Vec<u8> {
    with_state(|state| encode(&state.fault(incident)))
}

#[deprecated = "use `worker_handle`"]
pub fn worker_steps() -> Vec<u8> {
    with_state(|state| encode(&state.steps()))
}

#[deprecated = "use `worker_handle`"]
pub fn worker_lesson(set: u32) -> Vec<u8> {
    with_state(|state| encode(&state.lesson(set)))
}

#[deprecated = "use `worker_handle`"]
pub fn worker_report(as_json: bool, lang: String) -> Vec<u8> {
    with_state(|state| encode(&state.report(as_json, Lang::from_tag(&lang).unwrap_or_default())))
}

#[deprecated = "use `worker_handle`"]
pub fn worker_summary(about: Vec<u8>, lang: String, link: String) -> Vec<u8> {
    let (incident, hide) = decode(&about).unwrap_or_default();
    with_state(|state| encode(&state.summary(incident, Lang::from_tag(&lang).unwrap_or_default(), hide, &link)))
}

#[deprecated = "use `worker_handle`"]
pub fn worker_share(whole: bool, hide: Vec<u8>) -> Vec<u8> {
    with_state(|state| encode(&state.share(whole, decode(&hide).unwrap_or_default())))
}

#[deprecated = "use `worker_handle`"]
pub fn worker_make_drill(question: String) -> Vec<u8> {
    with_state(|state| encode(&state.make_drill(&question)))
}

#[deprecated = "use `worker_handle`"]
pub fn worker_drill(payload: String) -> Vec<u8> {
    with_player(|player| encode(&player.open(&payload)))
}

#[deprecated = "use `worker_handle`"]
pub fn worker_drill_ask(payload: String, command: String) -> Vec<u8> {
    with_player(|player| encode(&player.ask(&payload, &command)))
}

#[deprecated = "use `worker_handle`"]
pub fn worker_drill_complete(payload: String, command: String) -> Vec<u8> {
    with_player(|player| encode(&player.complete(&payload, &command)))
}

#[deprecated = "use `worker_handle`"]
pub fn worker_secrets() -> Vec<u8> {
    with_state(|state| encode(&state.secrets()))
}

#[deprecated = "use `worker_handle`"]
pub fn worker_disguise(text: String, hide: Vec<u8>) -> Vec<u8> {
    with_state(|state| encode(&state.disguise(&text, decode(&hide).unwrap_or_default())))
}

#[deprecated = "use `worker_handle`"]
pub fn worker_storable(input: usize, beside: bool) -> Option<Vec<u8>> {
    with_state(|state| state.storable(input, beside))
}

#[deprecated = "use `worker_handle`"]
pub fn worker_lines(source: u32, from: u32, to: u32) -> Vec<u8> {
    with_state(|state| encode(&state.lines(source, from, to)))
}
