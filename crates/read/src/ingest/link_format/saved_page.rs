//! Recognises a copy of Porthole's page and reads the payload in it. The rest of the page is its program, which is never read.

use memchr::memmem;

/// The element of `index.html` that holds a payload, up to its value.
pub const PAGE_SLOT: &str = r#"<meta name="porthole-shared" content=""#;
/// The element is within this many bytes. A browser's "Save page as" puts the page's address before it, which can be a long link.
pub const PAGE_HEAD_LEN: usize = 64 << 10;

const DOCTYPE: &[u8] = b"<!doctype html";

/// Whether these first bytes belong to an HTML document.
pub(crate) fn is_html(head: &[u8]) -> bool {
    let text = head.strip_prefix("\u{feff}".as_bytes()).unwrap_or(head).trim_ascii_start();
    text.get(..DOCTYPE.len()).is_some_and(|start| start.eq_ignore_ascii_case(DOCTYPE))
}

/// Whether these first bytes belong to Porthole's page, with or without a payload.
pub fn is_page(head: &[u8]) -> bool {
    payload_start(head).is_some()
}

/// The payload of Porthole's page, which is empty unless the page was saved with one. `None` for any other file.
pub(crate) fn embedded_payload(bytes: &[u8]) -> Option<&str> {
    let rest = bytes.get(payload_start(bytes)?..)?;
    let value = rest.split(|byte| *byte == b'"' || !byte.is_ascii()).next()?;
    std::str::from_utf8(value).ok()
}

fn payload_start(bytes: &[u8]) -> Option<usize> {
    if !is_html(bytes) {
        return None;
    }
    let head = bytes.get(..PAGE_HEAD_LEN).unwrap_or(bytes);
    Some(memmem::find(head, PAGE_SLOT.as_bytes())? + PAGE_SLOT.len())
}
