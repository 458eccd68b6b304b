//! Bindings to the browser storage in `packaging/boot/keep.js`. Only masked text may be stored.

use js_sys::Promise;
use wasm_bindgen::JsValue;
use wasm_bindgen::prelude::wasm_bindgen;

/// The window's event after another tab has deleted all stored data.
pub(crate) const WIPED_EVENT: &str = "porthole-wiped";

#[wasm_bindgen]
extern "C" {
    /// The memo of this tab's session, or an empty string.
    #[wasm_bindgen(js_namespace = porthole)]
    pub fn memo() -> String;
    /// Stores the session's memo and input ids. Returns whether they will survive a reload.
    #[wasm_bindgen(js_namespace = porthole)]
    pub fn note(memo: &str, ids: &str) -> bool;
    /// Resolves once every text from before the reload has been read, or is known to be lost.
    #[wasm_bindgen(js_namespace = porthole)]
    pub fn loaded() -> Promise;
    /// Whether the text of an input is stored.
    #[wasm_bindgen(js_namespace = porthole, js_name = isHeld)]
    pub fn is_held(id: u32) -> bool;
    /// Stores the text of an input. Rejects if it will not survive a reload.
    #[wasm_bindgen(js_namespace = porthole)]
    pub fn hold(id: u32, text: JsValue) -> Promise;
    /// Resolves to the gzipped text of an input.
    #[wasm_bindgen(js_namespace = porthole)]
    pub fn recall(id: u32) -> Promise;

    /// Resolves to the saved sessions, each an array of key, name, time and size.
    #[wasm_bindgen(js_namespace = porthole)]
    pub fn saved(lang: &str) -> Promise;
    /// Saves this session under a name, and resolves to its key. `replaced` is the key of the session that it replaces, or empty.
    #[wasm_bindgen(js_namespace = porthole)]
    pub fn save(name: &str, memo: &str, ids: &str, replaced: &str) -> Promise;
    /// Loads a saved session and resolves to an array of its memo and name, or to `undefined` if it has been deleted.
    #[wasm_bindgen(js_namespace = porthole)]
    pub fn open(key: &str) -> Promise;
    /// Stores the texts of the session loaded last, under ids offset by `first`.
    #[wasm_bindgen(js_namespace = porthole)]
    pub fn place(first: u32);
    /// Deletes a saved session.
    #[wasm_bindgen(js_namespace = porthole)]
    pub fn unsave(key: &str) -> Promise;
    /// The address of the hosted page, or an empty string.
    #[wasm_bindgen(js_namespace = porthole, js_name = pageUrl)]
    pub(crate) fn page_url() -> String;
    #[wasm_bindgen(js_namespace = porthole, js_name = setPageUrl)]
    pub(crate) fn set_page_url(url: &str);
    /// Deletes everything, in all tabs.
    #[wasm_bindgen(js_namespace = porthole)]
    pub fn wipe() -> Promise;
}
