//! Reports a panic to the boot script and the console. Only its location is reported, because the message may quote the user's text.

use std::panic::PanicHookInfo;

use js_sys::{Error, Function, Reflect};
use wasm_bindgen::{JsCast, JsValue};

/// Installs the hook. Both the page and the worker call this.
pub fn install() {
    // Set through Yew, which would otherwise replace it with its own hook on the first render.
    yew::set_custom_panic_hook(Box::new(|info: &PanicHookInfo<'_>| {
        let place = info.location().map_or_else(String::new, ToString::to_string);
        let global = js_sys::global();
        // An `Error` captures the stack trace.
        let error = Error::new(&format!("panicked at {place}"));
        if let Ok(console) = Reflect::get(&global, &JsValue::from_str("console")) {
            call(&console, "error", &error);
        }
        call(&global, "portholePanic", &JsValue::from_str(&place));
    }));
}

fn call(object: &JsValue, name: &str, argument: &JsValue) {
    if let Ok(function) = Reflect::get(object, &JsValue::from_str(name))
        && let Some(function) = function.dyn_ref::<Function>()
    {
        // A failure here cannot be reported anywhere.
        let _ = function.call1(object, argument);
    }
}
