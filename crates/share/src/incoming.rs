//! Recognises every shared form, for the page and the terminal: a link, a message with a link, a `.porthole` file and a saved page.

use porthole_read::ingest::link_format::Payload;
use porthole_read::ingest::link_format::flaw::Flaw;
use porthole_read::ingest::link_format::saved_page::{PAGE_HEAD_LEN, is_page};
use porthole_read::ingest::link_format::wrapped::{is_payload, payload_of_file};
use porthole_read::ingest::unpack::Limits;

use crate::message::{FoundLink, find_link};

/// The number of bytes that [`may_be_shared`] needs.
pub const SHARED_HEAD_LEN: u64 = PAGE_HEAD_LEN as u64;
/// A longer text is no chat message.
const MAX_MESSAGE_LEN: u64 = 256 << 10;

/// Whether a file is worth reading whole for [`find_shared`], by its first bytes and its size.
pub fn may_be_shared(head: &[u8], size: u64) -> bool {
    size <= MAX_MESSAGE_LEN || size <= Limits::default().held && is_payload(head)
}

/// The link that a paste or a file stands for, or why it cannot be opened. `None` for ordinary input.
pub fn find_shared(bytes: &[u8]) -> Option<Result<FoundLink, Flaw>> {
    // The code of a page is no message.
    if !is_page(bytes)
        && let Some(link) = std::str::from_utf8(bytes).ok().and_then(find_link)
    {
        return Some(Ok(link));
    }
    if !is_payload(bytes) {
        return None;
    }
    match Payload::of_file(bytes) {
        Ok(_) | Err(Flaw::Drill) => Some(Ok(FoundLink { payload: payload_of_file(bytes)?, route: String::new(), output: None })),
        Err(Flaw::Foreign) => None,
        Err(flaw) => Some(Err(flaw)),
    }
}
