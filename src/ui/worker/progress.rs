//! Reports to the page how many bytes the worker has read.

use std::ops::ControlFlow;

use wasm_bindgen::prelude::wasm_bindgen;

#[wasm_bindgen]
extern "C" {
    /// Defined in `worker.js`.
    #[wasm_bindgen(js_name = portholeProgress)]
    fn post_progress(read: f64, total: f64);
}

/// Never cancels: a busy worker receives no messages, so the page terminates it instead.
pub(super) fn report_progress(read: u64, total: u64) -> ControlFlow<()> {
    post_progress(read as f64, total as f64);
    ControlFlow::Continue(())
}
