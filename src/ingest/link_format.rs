//! Texts packed small enough for a link: columns and repeated keys are put beside each other, and the rest is left to deflate, which
//! begins with a dictionary of what kubectl prints. The form is frozen: what was packed once can be opened for ever.
//! Knows lines and bytes; does not know what they say.
//!
//! Tables are packed column by column, lines with keys key by key where that is shorter. flate2's Rust backend takes no dictionary, so it is
//! compressed before the text and its bytes are left out. A better way of packing gets a new mark beside `1d`; dictionary and layout of a mark never
//! change. A length and a check value tell what was cut or altered; then nothing is shown.

pub mod flaw;
pub mod letters;
pub mod named;
pub mod wrapped;

mod keyed;
mod number;
mod squeeze;
mod table;
mod weave;

use flaw::Flaw;
use named::Named;
use squeeze::{expand, squeeze, store};
use weave::{unweave, weave};

/// How it is packed: version and codec, as they stand before the dot in a link. A new way gets a new mark, and this one stays readable.
pub const MARK: &str = "1d";

/// Bytes of the check value.
const CHECK: usize = 3;

/// Texts with their names, and notes on how to look at them.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Payload {
    /// In the words of whoever packs and opens it.
    pub notes: String,
    /// The texts, in order.
    pub texts: Vec<Named>,
}

impl Payload {
    /// Its bytes: their length, a check value, and the texts, deflated.
    pub fn pack(&self) -> Vec<u8> {
        self.pack_up_to(usize::MAX)
    }

    /// The same, but incomplete if the deflated texts are longer than `most`.
    fn pack_up_to(&self, most: usize) -> Vec<u8> {
        let plain = weave(self, false);
        let mut body = squeeze(&plain, most);
        // Which of the two is smaller depends on how much repeats itself.
        let woven = weave(self, true);
        if woven != plain {
            let other = squeeze(&woven, most.min(body.len()));
            if other.len() < body.len() {
                body = other;
            }
        }
        framed(body)
    }

    /// Bytes that open to the same parcel, without the time that compressing takes.
    fn pack_loosely(&self) -> Vec<u8> {
        framed(store(&weave(self, false)))
    }

    /// The parcel of these bytes. What follows its end is left out: mail and chat programs add a dot or a bracket to a link.
    pub fn open(bytes: &[u8]) -> Result<Self, Flaw> {
        let mut rest = bytes;
        let length = number::read(&mut rest).ok_or(Flaw::Cut { have: bytes.len(), of: None })?;
        let of = bytes.len() - rest.len() + CHECK + length;
        let body = rest.get(CHECK..CHECK.saturating_add(length)).ok_or(Flaw::Cut { have: bytes.len(), of: Some(of) })?;
        if rest.get(..CHECK) != Some(&check(body)) {
            return Err(Flaw::Altered);
        }
        expand(body).and_then(|woven| unweave(&woven)).ok_or(Flaw::Altered)
    }
}

/// Deflated texts behind their length and check value.
fn framed(mut body: Vec<u8>) -> Vec<u8> {
    let mut packed = Vec::with_capacity(body.len() + 8);
    number::write(body.len(), &mut packed);
    packed.extend_from_slice(&check(&body));
    packed.append(&mut body);
    packed
}

/// The 32-bit FNV-1a hash.
pub fn fnv_1a(bytes: impl IntoIterator<Item = u8>) -> u32 {
    bytes.into_iter().fold(0x811c_9dc5, |hash, byte| (hash ^ u32::from(byte)).wrapping_mul(0x0100_0193))
}

/// 24 bits of the hash, folded as its authors say.
fn check(bytes: &[u8]) -> [u8; CHECK] {
    let hash = fnv_1a(bytes.iter().copied());
    let [a, b, c, _] = (hash >> 24 ^ hash & 0x00ff_ffff).to_le_bytes();
    [a, b, c]
}
