//! The requests for links and files of a chosen scope, for exported pictures, and for the text for an assistant.

use serde::{Deserialize, Serialize};

use crate::base::i18n::Lang;
use crate::export::compose::assistant::{Source, assistant_text, size_with_paste};
use crate::layout::diagram::{DiagramRequest, draw};
use crate::layout::layout;
use crate::layout::request::LayoutRequest;
use crate::layout::scene::Scene;
use crate::link::cover::CoverDraft;
use crate::link::outgoing::Outgoing;
use crate::link::outgoing::paste::paste_lines;
use crate::link::review::review_text;
use crate::link::scope::Scope;
use crate::link::{ShareInput, aliases};
use crate::redact::aliases::HideOptions;
use crate::report::Report;
use crate::ui::share::headline::with_headline;
use crate::ui::worker::protocol::Response;
use crate::ui::worker::state::WorkerState;

/// The sender's choices.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Sharing {
    pub scope: Scope,
    pub hide: HideOptions,
    pub cover: CoverDraft,
}

/// The last payload without its cover and pseudonyms, so that a note or "Hide names" does not build it again.
pub(super) struct LastPayload {
    key: (Scope, bool),
    shared: ShareInput,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum SharingRequest {
    Link(Sharing),
    File(Sharing),
    /// The text that the file contains.
    FileText(Sharing),
    WithHeadline {
        link: String,
        is_chinese: bool,
    },
    Diagram(DiagramRequest),
    View(LayoutRequest),
    Assistant {
        /// `None` leaves room for a small paste.
        size: Option<usize>,
        has_context: bool,
        is_chinese: bool,
        hide: HideOptions,
    },
}

impl WorkerState {
    pub fn answer_sharing(&self, request: &SharingRequest) -> Option<Response<'static>> {
        Some(match *request {
            SharingRequest::Link(ref sharing) => Response::Handover(self.handover(self.scoped(sharing, false)?)),
            SharingRequest::File(ref sharing) => Response::Handover(self.handover(self.scoped(sharing, true)?)),
            SharingRequest::FileText(ref sharing) => Response::Text(review_text(&self.scoped(sharing, true)?.parcel)),
            SharingRequest::WithHeadline { ref link, is_chinese } => {
                Response::Text(with_headline(link, if is_chinese { Lang::Zh } else { Lang::En }))
            }
            SharingRequest::Diagram(ref request) => self.picture(&|report| draw(report, request))?,
            SharingRequest::View(ref request) => self.picture(&|report| layout(report, request))?,
            SharingRequest::Assistant { size, has_context, is_chinese, hide } => {
                Response::Text(self.for_assistant(size, has_context, if is_chinese { Lang::Zh } else { Lang::En }, hide)?)
            }
        })
    }

    fn picture(&self, lay_out: &dyn Fn(&Report) -> Scene) -> Option<Response<'static>> {
        let outgoing = self.outgoing_without_masks()?;
        Some(Response::Picture((lay_out(outgoing.report()), outgoing.report().diagnosis.clone())))
    }

    fn scoped(&self, &Sharing { scope, hide, ref cover }: &Sharing, is_file: bool) -> Option<ShareInput> {
        let (session, report) = self.shared()?;
        let scope = if let Scope::Incident(at) = scope { Scope::Incident(self.shared_incident(at)) } else { scope };
        let key = (scope, is_file);
        let shared = match self.last_payload.take() {
            Some(last) if last.key == key => last.shared,
            _ if is_file => scope.file(session, report, &self.notes(session), HideOptions::default()),
            _ => scope.link(session, report, &self.notes(session), HideOptions::default()),
        };
        self.last_payload.set(Some(LastPayload { key, shared: shared.clone() }));
        let mut shared = shared.hidden(session, report, hide);
        self.shared_cover(cover).add_to(&mut shared.parcel, session, report, &self.masks, hide);
        Some(shared)
    }

    fn for_assistant(&self, size: Option<usize>, has_context: bool, lang: Lang, hide: HideOptions) -> Option<String> {
        let (session, report) = self.shared()?;
        let outgoing = Outgoing::reduced(session, report);
        let (report, quote) = (outgoing.report(), |span| outgoing.line_text(span).into());
        let lines = |source, from, to| outgoing.lines(source, from, to);
        let source = Source { quote: &quote, lines: has_context.then_some(&lines) };
        let paste = paste_lines(&outgoing);
        let hidden = |size: usize| aliases(report, hide).text(&assistant_text(report, lang, &source, &paste, size));
        let Some(size) = size else { return Some(hidden(size_with_paste(&paste))) };
        // Pseudonyms can be longer than the names that they replace.
        let text = hidden(size);
        let excess = text.chars().count().saturating_sub(size);
        Some(if excess == 0 { text } else { hidden(size.saturating_sub(2 * excess)) })
    }
}
