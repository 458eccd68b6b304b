//! Makes what other people get: an excerpt of the input, with the facts of a report and the quotes that its answer needs.
//!
//! It must not know the page or the formats of export. Start reading at `outgoing.rs`. An excerpt has the forms that kubectl prints, and is
//! parsed like any other paste, so a change of the model cannot break old links.
//!
//! | Step | Module | Does |
//! |---|---|---|
//! | 1 | `redacted` | Removes the values that look private, from lines and from the model. This is the second defence |
//! | 2 | `excerpt` | Keeps the lines that the report uses, and checks that they give the sender's answer (`story`) |
//! | 3 | `reduce::incidents` | For some incidents or a namespace: removes other objects, and fields if the link is too long for a chat |
//! | 4 | `reduce::quotes` | Removes the quotes that the answer does not need, within a fixed amount of work, and shortens the rest |
//! | 5 | `quotes` | Lists all that `facts.txt` does not allow. It reads the finished text, so no earlier step can hide a word from the sender |
//! | 6 | `outgoing::review` | Removes the struck quotes, and applies the pseudonyms |
//!
//! Steps 3 and 4 check each removal by diagnosing the rest. So a rule that reads an unexpected field makes a link longer, but not wrong.
//! Masks and pseudonyms change the excerpt, never a finished picture or document. `incoming` recognises a received link, file or saved page.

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

use crate::draft::Draft;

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
