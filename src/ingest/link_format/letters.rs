//! Bytes as the letters that an address may hold: base64url without padding.

use base64::Engine as _;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;

/// The letters of some bytes.
pub fn encode(bytes: &[u8]) -> String {
    URL_SAFE_NO_PAD.encode(bytes)
}

/// The bytes of the letters at the front, up to the first that is none; what a broken-off last letter would add is left out.
pub fn read(letters: &str) -> Vec<u8> {
    let end = letters.bytes().position(|it| !(it.is_ascii_alphanumeric() || matches!(it, b'-' | b'_'))).unwrap_or(letters.len());
    let mut whole = letters.get(..end).unwrap_or_default();
    if whole.len() % 4 == 1 {
        whole = whole.get(..end - 1).unwrap_or_default();
    }
    let mut bytes = Vec::new();
    // Letters at the end may carry bits that no byte needs: a cut link.
    while URL_SAFE_NO_PAD.decode_vec(whole, &mut bytes).is_err() && !whole.is_empty() {
        bytes.clear();
        whole = whole.get(..whole.len() - 1).unwrap_or_default();
    }
    bytes
}
