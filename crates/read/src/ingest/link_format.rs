//! The compression format of share links. Hand-written and frozen: every link that was ever created must still open.
//!
//! Tables are stored column by column, and keyed lines key by key if that is shorter. The result is deflated with a preset dictionary of
//! kubectl output, and framed with a length and a checksum to detect truncated or altered links.
//!
//! The dictionary and layout of a version never change. An improved format needs a new version mark in addition to `1d`.

pub mod flaw;
pub mod letters;
pub mod named;
pub mod saved_page;
pub mod wrapped;

mod keyed;
mod number;
mod squeeze;
mod table;
mod weave;

use flaw::Flaw;
use named::Named;
use squeeze::{Effort, decompress_body, squeeze, store};
use weave::{as_lines, unweave, weave};

/// The version and codec, which precede the dot in a link.
pub const MARK: &str = "1d";

/// More text than this hardly fits a link, and in a file a few more bytes matter less than seconds of waiting.
const MAX_LINK_TEXT: usize = 8 << 20;
/// Length of the checksum in bytes.
const CHECKSUM_LEN: usize = 3;

/// The contents of a link: named texts, and notes on how to display them.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Payload {
    /// Opaque to the codec.
    pub notes: String,
    /// The texts, in order.
    pub texts: Vec<Named>,
}

impl Payload {
    /// Encodes the payload as length, checksum and deflated body.
    pub(crate) fn pack(&self) -> Vec<u8> {
        self.pack_up_to(usize::MAX)
    }

    /// Whether [`Self::open`] would refuse it for its size.
    pub fn is_too_large(&self) -> bool {
        self.size() > squeeze::MAX_PAYLOAD_LEN
    }

    pub(crate) fn size(&self) -> usize {
        self.texts.iter().map(|it| it.name.len() + it.text.len()).sum()
    }

    /// Like [`Self::pack`], but stops with an incomplete result once the body exceeds `max_len` bytes.
    fn pack_up_to(&self, max_len: usize) -> Vec<u8> {
        if self.size() > MAX_LINK_TEXT {
            return self.pack_quickly(max_len);
        }
        let plain = weave(self, false);
        let mut body = squeeze(&plain, Effort::Smallest, max_len);
        // Which layout is smaller depends on how repetitive the text is.
        let woven = weave(self, true);
        if woven != plain {
            let other = squeeze(&woven, Effort::Smallest, max_len.min(body.len()));
            if other.len() < body.len() {
                body = other;
            }
        }
        framed(body)
    }

    /// Like [`Self::pack_up_to`], with one layout and little effort.
    fn pack_quickly(&self, max_len: usize) -> Vec<u8> {
        framed(squeeze(&weave(self, true), Effort::Quick, max_len))
    }

    /// Encodes the payload without compression, which is faster.
    fn pack_uncompressed(&self) -> Vec<u8> {
        framed(store(&as_lines(self)))
    }

    /// Decodes a payload. Trailing bytes are ignored, because mail and chat programs append dots or brackets to links.
    pub fn open(bytes: &[u8]) -> Result<Self, Flaw> {
        let mut rest = bytes;
        let length = number::read(&mut rest).ok_or(Flaw::Cut { have: bytes.len(), of: None })?;
        let of = bytes.len() - rest.len() + CHECKSUM_LEN + length;
        let body = rest.get(CHECKSUM_LEN..CHECKSUM_LEN.saturating_add(length)).ok_or(Flaw::Cut { have: bytes.len(), of: Some(of) })?;
        if rest.get(..CHECKSUM_LEN) != Some(&checksum(body)) {
            return Err(Flaw::Altered);
        }
        decompress_body(body).and_then(|woven| unweave(&woven)).ok_or(Flaw::Altered)
    }
}

/// Prepends the length and the checksum.
fn framed(mut body: Vec<u8>) -> Vec<u8> {
    let mut packed = Vec::with_capacity(body.len() + 8);
    number::write(body.len(), &mut packed);
    packed.extend_from_slice(&checksum(&body));
    packed.append(&mut body);
    packed
}

/// The 32-bit FNV-1a hash.
pub fn fnv_1a(bytes: impl IntoIterator<Item = u8>) -> u32 {
    bytes.into_iter().fold(0x811c_9dc5, |hash, byte| (hash ^ u32::from(byte)).wrapping_mul(0x0100_0193))
}

/// The hash, XOR-folded to 24 bits as the FNV authors recommend.
fn checksum(bytes: &[u8]) -> [u8; CHECKSUM_LEN] {
    let hash = fnv_1a(bytes.iter().copied());
    let [a, b, c, _] = (hash >> 24 ^ hash & 0x00ff_ffff).to_le_bytes();
    [a, b, c]
}
