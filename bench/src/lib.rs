//! The reader without the page: `bench/reader.mjs` times it in a browser beside `JSON.parse`.

use std::cell::RefCell;
use std::io::Read;

use porthole_base::span::{SourceId, Span};
use porthole_model::build::Builder;
use porthole_model::cluster::Cluster;
use porthole_read::ingest::window::Window;
use porthole_read::parse::format::{Context, Sink};
use porthole_read::parse::reader::read;
use porthole_read::parse::record::Record;
use wasm_bindgen::prelude::wasm_bindgen;

/// The page's allocator.
#[cfg(target_arch = "wasm32")]
#[global_allocator]
static ALLOCATOR: talc::wasm::WasmDynamicTalc = talc::wasm::new_wasm_dynamic_allocator();

/// Counts what it is given.
#[derive(Default)]
struct Counter(u32);

impl Sink for Counter {
    fn begin(&mut self, _at: Span, _context: &Context) {}

    fn record(&mut self, _record: Record<'_>) {
        self.0 += 1;
    }
}

/// Reads the text and returns how many records it gave.
#[must_use]
#[wasm_bindgen]
pub fn records(text: &[u8]) -> u32 {
    let mut counter = Counter::default();
    run(text, &mut counter);
    counter.0
}

thread_local! {
    /// What was built last. Nobody waits until it is freed, and `JSON.parse` leaves that to the garbage collector: no part of the measured time.
    static BUILT: RefCell<Vec<Cluster>> = const { RefCell::new(Vec::new()) };
}

/// Reads the text and returns how many pods its clusters have. Keeps the clusters until `free`.
#[must_use]
#[wasm_bindgen]
pub fn pods(text: &[u8]) -> u32 {
    let mut builder = Builder::default();
    run(text, &mut builder);
    let clusters = builder.clusters(&[1]);
    let pods: usize = clusters.iter().map(|cluster| cluster.pods.len()).sum();
    BUILT.set(clusters);
    u32::try_from(pods).unwrap_or(u32::MAX)
}

/// Frees what `pods` built.
#[wasm_bindgen]
pub fn free() {
    BUILT.take();
}

fn run(text: &[u8], sink: &mut dyn Sink) {
    let mut from = text;
    let from: &mut dyn Read = &mut from;
    if let Ok(mut window) = Window::new(SourceId(0), from, 0) {
        std::hint::black_box(read(&mut window, "bench", &[], sink));
    }
}
