//! The calls to the worker whose results leave the page: links, files, summaries, reports and drills.

use js_sys::Uint8Array;
use wasm_bindgen::JsValue;

use crate::base::i18n::Lang;
use crate::link::Handover;
use crate::redact::aliases::HideOptions;
use crate::redact::masks::Masks;
use crate::teach::drill::sheet::Made;
use crate::ui::worker::client::{Client, lost, read};
use crate::ui::worker::fault::Fault;
use crate::wire;

impl Client {
    /// Has the report written as a file holds it.
    pub async fn report(&self, as_json: bool, lang: Lang) -> Result<String, Fault> {
        read::<Option<_>>(&self.ask_masked("worker_report", &[as_json.into(), lang.tag().into()]).await?)?.ok_or_else(lost)
    }

    /// Has an incident told in six lines, the last of which is `link`.
    pub async fn summary(&self, incident: usize, lang: Lang, hide: HideOptions, link: &str) -> Result<String, Fault> {
        let about = Uint8Array::from(wire::encode(&(incident, hide)).as_slice());
        read::<Option<_>>(&self.ask_masked("worker_summary", &[about.into(), lang.tag().into(), link.into()]).await?)?.ok_or_else(lost)
    }

    /// Has packed what is to be shared: everything for a file, or as much as a link needs.
    pub async fn share(&self, whole: bool, hide: HideOptions) -> Result<Handover, Fault> {
        let hide = Uint8Array::from(wire::encode(&hide).as_slice());
        read::<Option<_>>(&self.ask_masked("worker_share", &[whole.into(), hide.into()]).await?)?.ok_or_else(lost)
    }

    /// The text to mask in everything that is shared.
    pub(crate) fn masks(&self) -> Masks {
        self.inner.borrow().masks.clone()
    }

    /// Sets the text to mask from now on.
    pub(crate) fn set_masks(&self, masks: Masks) {
        self.inner.borrow_mut().masks = masks;
    }

    /// Fetches the number of occurrences of each mask.
    pub(crate) async fn mask_counts(&self) -> Result<Vec<usize>, Fault> {
        read(&self.ask_masked("worker_mask_counts", &[]).await?)
    }

    /// Fetches the text that a shared file carries.
    pub(crate) async fn file_text(&self, hide: HideOptions) -> Result<String, Fault> {
        let hide = Uint8Array::from(wire::encode(&hide).as_slice());
        read::<Option<_>>(&self.ask_masked("worker_file_text", &[hide.into()]).await?)?.ok_or_else(lost)
    }

    /// Has a drill made of what was read.
    pub async fn make_drill(&self, question: &str) -> Result<Made, Fault> {
        read::<Option<_>>(&self.ask_masked("worker_make_drill", &[question.into()]).await?)?.ok_or_else(lost)
    }

    /// Has names and addresses hidden in a text that was made of the report.
    pub async fn disguise(&self, text: &str, hide: HideOptions) -> Result<String, Fault> {
        let hide = Uint8Array::from(wire::encode(&hide).as_slice());
        read::<Option<_>>(&self.ask_masked("worker_disguise", &[text.into(), hide.into()]).await?)?.ok_or_else(lost)
    }

    /// Asks for something that leaves the page. The masks are sent each time, because the worker may have been restarted.
    async fn ask_masked(&self, function: &str, arguments: &[JsValue]) -> Result<Vec<u8>, Fault> {
        self.call("worker_set_masks", &[self.masks().texts().join("\n").into()], None).await?;
        self.ask(function, arguments).await
    }
}
