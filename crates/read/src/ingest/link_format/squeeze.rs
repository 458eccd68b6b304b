//! Raw deflate with a preset dictionary. flate2's Rust backend does not support one, so the encoder compresses the dictionary first and
//! discards that output, and the decoder prepends it as a stored block.

use flate2::{Compress, Compression, Decompress, FlushCompress, FlushDecompress, Status};

/// Typical kubectl output. Frozen, because existing links depend on it. Common strings come last, where references are shorter.
const DICTIONARY: &[u8] = include_bytes!("words-1.txt");
/// Maximum size of a decompressed payload, which the page must be able to hold.
pub(super) const MAX_PAYLOAD_LEN: usize = 256 << 20;
/// How much the output buffer grows at a time.
const STEP: usize = 64 << 10;

/// The level of compression.
#[derive(Clone, Copy)]
pub(super) enum Effort {
    Quick = 2,
    Smallest = 10,
}

/// Deflates the bytes. Stops with an incomplete result once the output exceeds `max_len` bytes.
pub(super) fn squeeze(bytes: &[u8], effort: Effort, max_len: usize) -> Vec<u8> {
    let mut deflate = Compress::new(Compression::new(effort as u32), false);
    drop(run(&mut deflate, DICTIONARY, FlushCompress::Sync, usize::MAX));
    run(&mut deflate, bytes, FlushCompress::Finish, max_len)
}

/// Writes the bytes as stored (uncompressed) deflate blocks.
pub(super) fn store(bytes: &[u8]) -> Vec<u8> {
    let mut out = Vec::with_capacity(bytes.len() + bytes.len() / STEP * 8 + 16);
    for block in bytes.chunks(usize::from(u16::MAX)) {
        push_stored(block, false, &mut out);
    }
    push_stored(&[], true, &mut out);
    out
}

/// A block of at most 65,535 bytes. Source: RFC 1951, section 3.2.4.
fn push_stored(block: &[u8], is_last: bool, out: &mut Vec<u8>) {
    let length = u16::try_from(block.len()).unwrap_or(u16::MAX);
    out.push(u8::from(is_last));
    out.extend_from_slice(&length.to_le_bytes());
    out.extend_from_slice(&(!length).to_le_bytes());
    out.extend_from_slice(block);
}

fn run(deflate: &mut Compress, bytes: &[u8], flush: FlushCompress, max_len: usize) -> Vec<u8> {
    let (mut out, mut rest) = (Vec::new(), bytes);
    loop {
        out.reserve(STEP.min(max_len.saturating_add(1)));
        let (taken, room) = (deflate.total_in(), out.capacity());
        let ended = deflate.compress_vec(rest, &mut out, flush).is_ok_and(|status| status == Status::StreamEnd);
        let taken = usize::try_from(deflate.total_in() - taken).unwrap_or_default();
        rest = rest.get(taken..).unwrap_or_default();
        // A flush is complete when it leaves spare capacity.
        if ended || out.len() > max_len || flush == FlushCompress::Sync && rest.is_empty() && out.len() < room {
            return out;
        }
    }
}

/// Inflates the bytes; `None` if they are malformed or the result is too large.
pub(crate) fn decompress_body(body: &[u8]) -> Option<Vec<u8>> {
    let mut inflate = Decompress::new(false);
    let mut out = Vec::new();
    let mut stored = Vec::new();
    push_stored(DICTIONARY, false, &mut stored);
    for bytes in [&stored, body] {
        let mut rest = bytes;
        loop {
            out.reserve(STEP);
            let (taken, given) = (inflate.total_in(), out.len());
            let status = inflate.decompress_vec(rest, &mut out, FlushDecompress::None).ok()?;
            let taken = usize::try_from(inflate.total_in() - taken).ok()?;
            rest = rest.get(taken..)?;
            if status == Status::StreamEnd {
                return Some(out.split_off(DICTIONARY.len()));
            }
            if out.len() > MAX_PAYLOAD_LEN {
                return None;
            }
            if taken == 0 && out.len() == given {
                break;
            }
        }
    }
    None
}
