//! A pop-up window for a second screen. The page renders into it and copies its styles there.

use porthole_base::i18n::Lang;
use web_sys::{Element, Window};

use crate::ui::lesson::strings;

/// The attributes of the root element that the style sheet depends on.
const OF_ROOT: [&str; 2] = ["lang", "data-theme"];

#[derive(Clone, PartialEq)]
pub(crate) struct SecondWindow {
    pub window: Window,
    /// The element to render into.
    pub body: Element,
}

impl SecondWindow {
    /// Opens the window, which browsers allow only after a click. Returns `None` if it is blocked.
    pub(crate) fn open(lang: Lang) -> Option<Self> {
        let page = web_sys::window()?.document()?;
        let window = web_sys::window()?.open_with_url_and_target_and_features("", "_blank", "popup,width=820,height=760").ok()??;
        let document = window.document()?;
        document.set_title(strings::NOTES_FOR.get(lang));
        for name in OF_ROOT {
            if let Some((value, root)) = page.document_element()?.get_attribute(name).zip(document.document_element()) {
                root.set_attribute(name, &value).ok()?;
            }
        }
        // The window inherits the page's content security policy, which allows only this style sheet.
        let styles = page.query_selector("style").ok()??.clone_node_with_deep(true).ok()?;
        document.query_selector("head").ok()??.append_child(&styles).ok()?;
        let body = document.query_selector("body").ok()??;
        Some(Self { window, body })
    }
}
