//! What the page can ask of the worker, which answers in the bytes of `wire`. The worker has one state; the page tells it
//! everything again after it was stopped.

use std::cell::RefCell;

use wasm_bindgen::prelude::wasm_bindgen;
use web_sys::File;

use crate::base::i18n::Lang;
use crate::redact::masks::Masks;
use crate::session::Session;
use crate::teach::drill::player::Player;
use crate::ui::worker::browser_file::BrowserFile;
use crate::ui::worker::gb18030::decoder;
use crate::ui::worker::progress::report_progress;
use crate::ui::worker::state::{WorkerState, sample};
use crate::wire::{decode, encode};

thread_local! {
    static DESK: RefCell<WorkerState> = RefCell::new(WorkerState::new(Session::with_gb18030(decoder)).with_progress(report_progress));
    static DRILL: RefCell<Player> = RefCell::default();
}

/// Forgets every input.
#[wasm_bindgen]
pub fn worker_reset() {
    DESK.with_borrow_mut(WorkerState::clear);
}

/// Takes one more input.
#[wasm_bindgen]
#[expect(clippy::needless_pass_by_value, reason = "the glue hands over owned strings")]
pub fn worker_add(name: String, bytes: Vec<u8>) {
    DESK.with_borrow_mut(|desk| desk.add(&name, Box::new(bytes)));
}

/// Takes one more input: a file, which is read where it lies.
#[wasm_bindgen]
#[expect(clippy::needless_pass_by_value, reason = "the glue hands over owned strings")]
pub fn worker_add_file(name: String, file: File) {
    DESK.with_borrow_mut(|desk| desk.add(&name, Box::new(BrowserFile::new(file))));
}

/// Has the inputs that follow compared with those before; ends a comparison, if none follow.
#[wasm_bindgen]
pub fn worker_aside() {
    DESK.with_borrow_mut(WorkerState::aside);
}

/// Reads all inputs: a brief and its picture. How to look at them comes in the bytes of a `AnalysisOptions`.
#[wasm_bindgen]
#[expect(clippy::needless_pass_by_value, reason = "the glue hands over owned bytes")]
pub fn worker_analyze(wish: Vec<u8>) -> Vec<u8> {
    DESK.with_borrow_mut(|desk| encode(&desk.analyze(decode(&wish).unwrap_or_default())))
}

/// Another picture of what was read, if anything was. Which comes in the bytes of a `LayoutRequest`.
#[wasm_bindgen]
#[expect(clippy::needless_pass_by_value, reason = "the glue hands over owned bytes")]
pub fn worker_scene(request: Vec<u8>) -> Vec<u8> {
    DESK.with_borrow_mut(|desk| desk.encoded_scene(&decode(&request).unwrap_or_default()))
}

/// Lays out a picture ahead of time, so that `worker_scene` answers at once.
#[wasm_bindgen]
pub fn worker_prepare_scene(request: Vec<u8>) {
    worker_scene(request);
}

/// The architecture, if anything was read. The room for it comes in the bytes of a `DiagramRequest`.
#[wasm_bindgen]
#[expect(clippy::needless_pass_by_value, reason = "the glue hands over owned bytes")]
pub fn worker_diagram(request: Vec<u8>) -> Vec<u8> {
    DESK.with_borrow(|desk| encode(&desk.diagram(&decode(&request).unwrap_or_default())))
}

/// The headline and the diagram of a text. The worker's inputs are not touched.
#[wasm_bindgen]
#[expect(clippy::needless_pass_by_value, reason = "the glue hands over owned strings")]
pub fn worker_sample(text: String, request: Vec<u8>) -> Vec<u8> {
    encode(&sample(&text, &decode(&request).unwrap_or_default()))
}

/// Whether one workload can connect to another, if anything was read.
#[wasm_bindgen]
#[expect(clippy::needless_pass_by_value, reason = "the glue hands over owned strings")]
pub fn worker_reach(from: String, to: String) -> Vec<u8> {
    DESK.with_borrow(|desk| encode(&desk.reach(&from, &to)))
}

/// The objects that a query finds, if anything was read.
#[wasm_bindgen]
#[expect(clippy::needless_pass_by_value, reason = "the glue hands over owned strings")]
pub fn worker_find(query: String) -> Vec<u8> {
    DESK.with_borrow(|desk| encode(&desk.find(&query)))
}

/// Rows of the table, if anything was read. Which come in the bytes of a `RowsRequest`.
#[wasm_bindgen]
#[expect(clippy::needless_pass_by_value, reason = "the glue hands over owned bytes")]
pub fn worker_rows(request: Vec<u8>) -> Vec<u8> {
    DESK.with_borrow_mut(|desk| encode(&desk.rows(&decode(&request).unwrap_or_default())))
}

/// What follows from some failures, if anything was read. They come in bytes.
#[wasm_bindgen]
#[expect(clippy::needless_pass_by_value, reason = "the glue hands over owned bytes")]
pub fn worker_course(failures: Vec<u8>) -> Vec<u8> {
    DESK.with_borrow(|desk| encode(&desk.course(&decode::<Vec<_>>(&failures).unwrap_or_default())))
}

/// Explains a part by its word in the address, if anything was read.
#[wasm_bindgen]
#[expect(clippy::needless_pass_by_value, reason = "the glue hands over owned strings")]
pub fn worker_explain(part: String) -> Vec<u8> {
    DESK.with_borrow(|desk| encode(&desk.explain(&part)))
}

/// What an incident looks like, by its place, if anything was read.
#[wasm_bindgen]
pub fn worker_fault(incident: usize) -> Vec<u8> {
    DESK.with_borrow(|desk| encode(&desk.fault(incident)))
}

/// The steps of the guided lesson, if anything was read.
#[wasm_bindgen]
pub fn worker_steps() -> Vec<u8> {
    DESK.with_borrow(|desk| encode(&desk.steps()))
}

/// A set of questions about what was read, if anything was.
#[wasm_bindgen]
pub fn worker_lesson(set: u32) -> Vec<u8> {
    DESK.with_borrow(|desk| encode(&desk.lesson(set)))
}

/// The whole report as a file holds it, if anything was read.
#[wasm_bindgen]
#[expect(clippy::needless_pass_by_value, reason = "the glue hands over owned strings")]
pub fn worker_report(as_json: bool, lang: String) -> Vec<u8> {
    DESK.with_borrow(|desk| encode(&desk.report(as_json, Lang::from_tag(&lang).unwrap_or_default())))
}

/// An incident in six lines, the last of which is `link`, if anything was read. Which, and what is hidden in it, comes in bytes.
#[wasm_bindgen]
#[expect(clippy::needless_pass_by_value, reason = "the glue hands over owned strings")]
pub fn worker_summary(about: Vec<u8>, lang: String, link: String) -> Vec<u8> {
    let (incident, hide) = decode(&about).unwrap_or_default();
    DESK.with_borrow(|desk| encode(&desk.summary(incident, Lang::from_tag(&lang).unwrap_or_default(), hide, &link)))
}

/// What leaves the page: everything for a file, or as much as a link needs; if anything was read.
#[wasm_bindgen]
#[expect(clippy::needless_pass_by_value, reason = "the glue hands over owned bytes")]
pub fn worker_share(whole: bool, hide: Vec<u8>) -> Vec<u8> {
    DESK.with_borrow(|desk| encode(&desk.share(whole, decode(&hide).unwrap_or_default())))
}

/// Sets the text to mask in everything that is shared, one string per line.
#[wasm_bindgen]
#[expect(clippy::needless_pass_by_value, reason = "the glue hands over owned strings")]
pub fn worker_set_masks(lines: String) {
    let mut masks = Masks::default();
    masks.add(&lines);
    DESK.with_borrow_mut(|desk| desk.set_masks(masks));
}

/// The number of occurrences of each mask.
#[wasm_bindgen]
pub fn worker_mask_counts() -> Vec<u8> {
    DESK.with_borrow(|desk| encode(&desk.mask_counts()))
}

/// The text that a shared file carries, if anything was read.
#[wasm_bindgen]
#[expect(clippy::needless_pass_by_value, reason = "the glue hands over owned bytes")]
pub fn worker_file_text(hide: Vec<u8>) -> Vec<u8> {
    DESK.with_borrow(|desk| encode(&desk.file_text(decode(&hide).unwrap_or_default())))
}

/// A drill about what was read, if anything was; the question may be empty.
#[wasm_bindgen]
#[expect(clippy::needless_pass_by_value, reason = "the glue hands over owned strings")]
pub fn worker_make_drill(question: String) -> Vec<u8> {
    DESK.with_borrow(|desk| encode(&desk.make_drill(&question)))
}

/// What there is to say about a drill, or why it cannot be played. Each call about a drill brings its payload, so that a new worker can go on.
#[wasm_bindgen]
#[expect(clippy::needless_pass_by_value, reason = "the glue hands over owned strings")]
pub fn worker_drill(payload: String) -> Vec<u8> {
    DRILL.with_borrow_mut(|it| encode(&it.open(&payload)))
}

/// What a command prints in a drill.
#[wasm_bindgen]
#[expect(clippy::needless_pass_by_value, reason = "the glue hands over owned strings")]
pub fn worker_drill_ask(payload: String, command: String) -> Vec<u8> {
    DRILL.with_borrow_mut(|it| encode(&it.ask(&payload, &command)))
}

/// What may stand in the place of the last word of a command.
#[wasm_bindgen]
#[expect(clippy::needless_pass_by_value, reason = "the glue hands over owned strings")]
pub fn worker_drill_complete(payload: String, command: String) -> Vec<u8> {
    DRILL.with_borrow_mut(|it| encode(&it.complete(&payload, &command)))
}

/// The secrets that each text holds, counted.
#[wasm_bindgen]
pub fn worker_secrets() -> Vec<u8> {
    DESK.with_borrow(|desk| encode(&desk.secrets()))
}

/// A text that was made of the report with names and addresses hidden, if anything was read.
#[wasm_bindgen]
#[expect(clippy::needless_pass_by_value, reason = "the glue hands over owned strings")]
pub fn worker_disguise(text: String, hide: Vec<u8>) -> Vec<u8> {
    DESK.with_borrow(|desk| encode(&desk.disguise(&text, decode(&hide).unwrap_or_default())))
}

/// An input, or one of those `beside` them, by its place, as it may be stored; nothing where it is too large.
#[wasm_bindgen]
pub fn worker_storable(input: usize, beside: bool) -> Option<Vec<u8>> {
    DESK.with_borrow(|desk| desk.storable(input, beside))
}

/// Lines of a source, from the first up to but not with the last, 1-based.
#[wasm_bindgen]
pub fn worker_lines(source: u32, from: u32, to: u32) -> Vec<u8> {
    DESK.with_borrow(|desk| encode(&desk.lines(source, from, to)))
}
