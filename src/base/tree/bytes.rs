//! What every byte of an input passes through: here, because this crate is built for speed.

use memchr::memchr;

/// Passes over strings of JSON, from a place between two of them up to the one that reaches a byte: where the string before that one begins,
/// which may be its key.
pub fn pass_strings(text: &[u8], from: usize, until: usize) -> usize {
    let (mut before, mut this, mut at) = (from, from, from);
    while at <= until
        && let Some(open) = text.get(at..).and_then(|rest| memchr(b'"', rest)).map(|open| at + open)
    {
        (before, this) = (this, open);
        let Some(end) = string_end(text, open + 1) else { break };
        at = end + 1;
    }
    before
}

/// Where the string ends whose first letter that is: at a quote that no backslash takes back.
fn string_end(text: &[u8], from: usize) -> Option<usize> {
    let mut at = from;
    loop {
        at += memchr(b'"', text.get(at..)?)?;
        let slashes = text.get(from..at)?.iter().rev().take_while(|it| **it == b'\\').count();
        if slashes % 2 == 0 {
            return Some(at);
        }
        at += 1;
    }
}

/// A number made of all bytes of a text, however it is cut into pieces: FNV-1a over words, four at a time that do not wait for each other.
/// No guard against malice.
#[derive(Clone, Debug, Default)]
pub struct Digest {
    lanes: [u64; 4],
    /// Bytes that are not four words yet, and how many.
    pending: [u8; 32],
    held: usize,
}

impl Digest {
    /// Takes more bytes.
    pub fn push(&mut self, bytes: &[u8]) {
        let missing = if self.held == 0 { 0 } else { bytes.len().min(self.pending.len() - self.held) };
        let (first, rest) = bytes.split_at(missing);
        self.hold(first);
        if self.held == self.pending.len() {
            let pending = self.pending;
            self.held = 0;
            self.mix(&pending);
        }
        let (whole, last) = rest.as_chunks::<32>();
        for block in whole {
            self.mix(block);
        }
        self.hold(last);
    }

    /// The number, `extra` mixed in.
    pub fn finish(mut self, extra: u64) -> u64 {
        for byte in self.pending.iter_mut().skip(self.held) {
            *byte = 0;
        }
        let pending = self.pending;
        self.mix(&pending);
        let all = self.lanes.into_iter().chain([self.held as u64, extra]);
        all.fold(0, mixed)
    }

    fn hold(&mut self, bytes: &[u8]) {
        for (to, byte) in self.pending.iter_mut().skip(self.held).zip(bytes) {
            *to = *byte;
        }
        self.held += bytes.len();
    }

    #[inline(always)]
    fn mix(&mut self, block: &[u8; 32]) {
        // Written out: no loop is unrolled where the compiler looks for size.
        let [first, second, third, fourth] = &mut self.lanes;
        if let [a, b, c, d] = block.as_chunks::<8>().0 {
            (*first, *second) = (mixed(*first, u64::from_le_bytes(*a)), mixed(*second, u64::from_le_bytes(*b)));
            (*third, *fourth) = (mixed(*third, u64::from_le_bytes(*c)), mixed(*fourth, u64::from_le_bytes(*d)));
        }
    }
}

#[inline(always)]
fn mixed(lane: u64, word: u64) -> u64 {
    (lane ^ word).wrapping_mul(0x0100_0000_01B3).rotate_left(5)
}
