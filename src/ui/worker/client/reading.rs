//! Tracks the progress of an analysis, and which result the worker holds after an analysis was cancelled.

use js_sys::Array;
use yew::Callback;

use crate::ui::worker::client::Client;

/// The id of messages that report progress instead of answering a call.
pub(super) const PROGRESS_ID: u32 = 0;

impl Client {
    /// Sets or removes the callback that receives the bytes read and the total size.
    pub(crate) fn watch_progress(&self, watcher: Option<Callback<(u64, u64)>>) {
        self.inner.borrow_mut().on_progress = watcher;
    }

    pub(super) fn receive_progress(&self, message: &Array) {
        #[expect(clippy::cast_possible_truncation, clippy::cast_sign_loss, reason = "a size in bytes: a whole number below 2^53")]
        let bytes = |at: u32| message.get(at).as_f64().unwrap_or_default() as u64;
        let watcher = self.inner.borrow().on_progress.clone();
        if let Some(watcher) = watcher {
            watcher.emit((bytes(1), bytes(2)));
        }
    }

    /// Records that the running worker has read the inputs of an earlier run again.
    pub(crate) fn note_restored(&self, run: u32) {
        self.inner.borrow_mut().restored = Some(run);
    }

    /// Whether the running worker has read the inputs of that run again.
    pub(crate) fn has_restored(&self, run: u32) -> bool {
        self.inner.borrow().restored == Some(run)
    }
}
