//! The worker's entry point, which `packaging/boot/worker.js` calls for every request.
#![expect(unreachable_pub, reason = "wasm-bindgen exports only public functions")]

use std::cell::RefCell;

use js_sys::{Array, Uint8Array};
use porthole_read::ingest::origin::Origin;
use porthole_session::Session;
use wasm_bindgen::JsError;
use wasm_bindgen::prelude::wasm_bindgen;
use web_sys::File;

use crate::ui::worker::browser_file::BrowserFile;
use crate::ui::worker::handler::Handler;
use crate::ui::worker::progress::report_progress;
use crate::ui::worker::state::WorkerState;

thread_local! {
    pub(crate) static HANDLER: RefCell<Handler> =
        RefCell::new(Handler::new(WorkerState::new(Session::default()).with_progress(report_progress)));
}

/// Answers an encoded request, to which either `bytes` or a `file` may be attached. Returns the encoded response, followed by its
/// attachment if it has one.
#[wasm_bindgen]
pub fn worker_handle(request: &[u8], bytes: Option<Vec<u8>>, file: Option<File>) -> Result<Array, JsError> {
    let input: Option<Box<dyn Origin>> = match (bytes, file) {
        (Some(bytes), _) => Some(Box::new(bytes)),
        (None, Some(file)) => Some(Box::new(BrowserFile::new(file))),
        (None, None) => None,
    };
    let answer = HANDLER.with_borrow_mut(|handler| handler.handle(request, input)).map_err(|error| JsError::new(&error.to_string()))?;
    let buffers = Array::new();
    buffers.push(&Uint8Array::from(answer.response.as_slice()));
    if let Some(attachment) = answer.attachment {
        buffers.push(&Uint8Array::from(attachment.as_slice()));
    }
    Ok(buffers)
}
