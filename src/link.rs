//! Makes what is shared: the facts of a report, and the quotes that its answer needs. Start reading at `outgoing.rs`.
//!
//! A link carries text, not the model, and is parsed like any other paste, so model changes cannot break old links.

pub mod contents;
pub mod cover;
mod draft;
mod excerpt;
mod facts;
pub mod headline;
pub mod incoming;
pub mod message;
pub mod names;
pub mod notes;
pub mod outgoing;
pub mod page_url;
pub mod qr;
pub mod quotes;
pub mod redacted;
mod reduce;
pub mod review;
mod story;

use porthole_read::ingest::link_format::Payload;
use porthole_redact::MASK;
use porthole_redact::aliases::{AliasKind, Replacement};
use porthole_redact::hit::totals;
use porthole_session::Session;
use porthole_session::report::Report;

use crate::link::draft::Draft;

/// The URL length that chats and issue trackers preserve. RFC 9110, section 4.1, recommends supporting at least 8,000 octets.
pub const COMFORTABLE: usize = 8_000;
/// The maximum URL length. Browsers lose longer URLs on reload or in their history.
pub const MOST: usize = 60_000;

/// The recognised secrets of a session by kind. They are masked before a line gets into a link.
pub fn masked_secrets(session: &Session) -> Vec<Replacement> {
    let secret = |(kind, count)| Replacement { kind: AliasKind::Secret(kind), was: String::new(), is: MASK.to_owned(), count };
    totals(session.tallies().iter().flatten()).into_iter().map(secret).collect()
}

/// The report that the recipient of a payload will see.
pub(crate) fn opened(payload: Payload) -> Report {
    Draft::new(payload, Vec::new()).report
}
