//! Observes the size of an element.

use wasm_bindgen::JsCast;
use wasm_bindgen::closure::Closure;
use web_sys::{Element, ResizeObserver};

/// Calls back once at the start and whenever the element is resized, until it is dropped.
pub(crate) struct ResizeListener {
    observer: Option<ResizeObserver>,
    /// Must live as long as the observer can call it.
    _callback: Closure<dyn Fn()>,
}

impl ResizeListener {
    pub(crate) fn new(element: Option<Element>, on_resize: impl Fn() + 'static) -> Self {
        let callback = Closure::<dyn Fn()>::new(on_resize);
        let observer = ResizeObserver::new(callback.as_ref().unchecked_ref()).ok();
        if let (Some(observer), Some(element)) = (&observer, element) {
            observer.observe(&element);
        }
        Self { observer, _callback: callback }
    }
}

impl Drop for ResizeListener {
    fn drop(&mut self) {
        if let Some(observer) = &self.observer {
            observer.disconnect();
        }
    }
}
