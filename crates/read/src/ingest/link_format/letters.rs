//! Unpadded base64url, for the payload of a URL.

use base64::Engine as _;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;

/// Encodes bytes.
pub fn encode(bytes: &[u8]) -> String {
    URL_SAFE_NO_PAD.encode(bytes)
}

/// Decodes up to the first character outside the alphabet. An incomplete last byte is dropped.
pub fn read(letters: &str) -> Vec<u8> {
    let end = letters.bytes().position(|it| !(it.is_ascii_alphanumeric() || matches!(it, b'-' | b'_'))).unwrap_or(letters.len());
    let mut whole = letters.get(..end).unwrap_or_default();
    if whole.len() % 4 == 1 {
        whole = whole.get(..end - 1).unwrap_or_default();
    }
    let mut bytes = Vec::new();
    // In a truncated link, the last character may have leftover bits, which the decoder rejects.
    while URL_SAFE_NO_PAD.decode_vec(whole, &mut bytes).is_err() && !whole.is_empty() {
        bytes.clear();
        whole = whole.get(..whole.len() - 1).unwrap_or_default();
    }
    bytes
}
