//! A window beside the page, for a second screen. The page draws into it, with its own styles.

use web_sys::{Element, Window};

use crate::base::i18n::Lang;
use crate::ui::lesson::strings as words;

/// The attributes of the page's root that its styles need.
const OF_ROOT: [&str; 2] = ["lang", "data-theme"];

/// An open window.
#[derive(Clone, PartialEq)]
pub struct SecondWindow {
    /// The window.
    pub window: Window,
    /// What is drawn goes in here.
    pub body: Element,
}

impl SecondWindow {
    /// Opens it after a click; `None` where the browser does not allow that.
    pub fn open(lang: Lang) -> Option<Self> {
        let page = web_sys::window()?.document()?;
        let window = web_sys::window()?.open_with_url_and_target_and_features("", "_blank", "popup,width=820,height=760").ok()??;
        let document = window.document()?;
        document.set_title(words::NOTES_FOR.get(lang));
        for name in OF_ROOT {
            if let Some((value, root)) = page.document_element()?.get_attribute(name).zip(document.document_element()) {
                root.set_attribute(name, &value).ok()?;
            }
        }
        // The page's policy holds there, too: it knows these styles and no others.
        let styles = page.query_selector("style").ok()??.clone_node_with_deep(true).ok()?;
        document.query_selector("head").ok()??.append_child(&styles).ok()?;
        let body = document.query_selector("body").ok()??;
        Some(Self { window, body })
    }
}
