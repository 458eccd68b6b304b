//! The browser's storage, as `boot/keep.js` gives it. Only masked text may go there.

use js_sys::Promise;
use wasm_bindgen::JsValue;
use wasm_bindgen::prelude::wasm_bindgen;

#[wasm_bindgen]
extern "C" {
    /// The memo of this tab's session; empty where there is none.
    #[wasm_bindgen(js_namespace = porthole)]
    pub fn memo() -> String;
    /// Notes the session: its memo, and the numbers of its inputs. Whether that will outlive a reload.
    #[wasm_bindgen(js_namespace = porthole)]
    pub fn note(memo: &str, ids: &str) -> bool;
    /// Whether it has the text of an input.
    #[wasm_bindgen(js_namespace = porthole, js_name = isHeld)]
    pub fn is_held(id: u32) -> bool;
    /// Takes the text of an input; fails where it will not outlive a reload.
    #[wasm_bindgen(js_namespace = porthole)]
    pub fn hold(id: u32, text: JsValue) -> Promise;
    /// The text of an input, gzip.
    #[wasm_bindgen(js_namespace = porthole)]
    pub fn recall(id: u32) -> Promise;

    /// The saved sessions: arrays of key, name, time and size.
    #[wasm_bindgen(js_namespace = porthole)]
    pub fn saved(lang: &str) -> Promise;
    /// Saves this session under a name.
    #[wasm_bindgen(js_namespace = porthole)]
    pub fn save(name: &str, memo: &str, ids: &str) -> Promise;
    /// Fetches a saved session; gives its memo.
    #[wasm_bindgen(js_namespace = porthole)]
    pub fn open(key: &str) -> Promise;
    /// Puts the texts of what was fetched last under numbers from `first` on.
    #[wasm_bindgen(js_namespace = porthole)]
    pub fn place(first: u32);
    /// Deletes a saved session.
    #[wasm_bindgen(js_namespace = porthole)]
    pub fn unsave(key: &str) -> Promise;
    /// Deletes everything.
    #[wasm_bindgen(js_namespace = porthole)]
    pub fn wipe() -> Promise;
}
